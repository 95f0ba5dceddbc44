#pragma once

#include "engine/node/effects.h"
#include "engine/trace/event.h"

namespace lightcone::trace {

/// Receives the events of a run. Their numbers increase by one. The producer counts them, so that a
/// run need not be recorded.
class EventSink
{
public:
    EventSink() = default;
    EventSink(const EventSink&) = delete;
    EventSink& operator=(const EventSink&) = delete;
    virtual ~EventSink() = default;

    /// id: the event's number, one more than the previous.
    virtual void record(EventId id, Event event) = 0;

    /// Why a recorded step refused or ignored something.
    virtual void recordReason(EventId /*step*/, const node::Reason&) { }

    /// Takes the marks of that recorded step, until the next call. nullptr: nobody reads them.
    virtual node::MarkSink* markerOf(EventId /*step*/) { return nullptr; }
};

} // namespace lightcone::trace

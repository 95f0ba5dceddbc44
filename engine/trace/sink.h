#pragma once

#include "engine/node/effects.h"
#include "engine/trace/event.h"

namespace lightcone::trace {

/// Receives the events of a run, with consecutive numbers. The producer assigns the numbers, so
/// that a run also works without being recorded.
class EventSink
{
public:
    EventSink() = default;
    EventSink(const EventSink&) = delete;
    EventSink& operator=(const EventSink&) = delete;
    virtual ~EventSink() = default;

    /// id: the event's number, one more than the previous.
    virtual void record(EventId id, Event event) = 0;

    /// Records why an already recorded step refused or ignored something.
    virtual void recordReason(EventId /*step*/, const node::Reason&) { }

    /// Returns the sink for the marks of an already recorded step, valid until the next call.
    /// Returns nullptr if marks are not needed.
    virtual node::MarkSink* markerOf(EventId /*step*/) { return nullptr; }
};

} // namespace lightcone::trace

#pragma once

#include "engine/describe/value.h"
#include "engine/trace/event.h"

namespace lightcone::real::systems {

/// Completes the polled states of our own cluster with what only its messages show, such as a log,
/// or a role that lasts a millisecond. There is one for each run.
class MessageObserver
{
public:
    MessageObserver() = default;
    MessageObserver(const MessageObserver&) = delete;
    MessageObserver& operator=(const MessageObserver&) = delete;
    virtual ~MessageObserver() = default;

    /// Sees the same events as a Checker. Returns the member whose state is to be recorded after
    /// this one; none for most events.
    virtual NodeId onEvent(const trace::Event&) = 0;

    /// The recorder calls it after see() of each event, once the event is in the trace.
    virtual void onRecorded(EventId, const trace::Event&) { }

    /// The cause of a Send that is about to be recorded, if it is known. None: it is guessed.
    [[nodiscard]] virtual EventId causeOf(const trace::Event& /*send*/) const { return {}; }

    /// Takes a probe's state. `asked`: when the poll began, in the time of the events.
    virtual void onPoll(NodeId, const describe::Value& state, Instant asked) = 0;

    /// Of the shape of the system's State.
    [[nodiscard]] virtual describe::Value stateOf(NodeId) const = 0;
};

} // namespace lightcone::real::systems

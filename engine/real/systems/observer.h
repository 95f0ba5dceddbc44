#pragma once

#include "engine/describe/value.h"
#include "engine/trace/event.h"

namespace lightcone::real::systems {

/// Completes the polled states of a cluster that Lightcone started with what only the messages
/// show, such as a log, or a role that lasts a millisecond. Each run has one observer.
class MessageObserver
{
public:
    MessageObserver() = default;
    MessageObserver(const MessageObserver&) = delete;
    MessageObserver& operator=(const MessageObserver&) = delete;
    virtual ~MessageObserver() = default;

    /// Receives the same events as a Checker. Returns the member whose state should be recorded
    /// after this event; for most events, returns no member.
    virtual NodeId onEvent(const trace::Event&) = 0;

    /// Is called after onEvent() for each event, once the event is in the trace.
    virtual void onRecorded(EventId, const trace::Event&) { }

    /// Returns the cause of a Send that is about to be recorded. If it returns no event, the cause
    /// is guessed.
    [[nodiscard]] virtual EventId causeOf(const trace::Event& /*send*/) const { return {}; }

    /// Receives a polled state. `asked` is when the poll began, on the clock of the events.
    virtual void onPoll(NodeId, const describe::Value& state, Instant asked) = 0;

    /// Returns the member's completed state, in the shape of the system's State.
    [[nodiscard]] virtual describe::Value stateOf(NodeId) const = 0;
};

} // namespace lightcone::real::systems

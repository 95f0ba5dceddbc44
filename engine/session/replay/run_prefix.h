#pragma once

#include "engine/session/runner/recording.h"
#include "engine/session/session.h"

namespace lightcone::session {

/// A run up to an instant. A RunPrefix does not grow, even if the branch that it was taken from
/// does.
struct RunPrefix
{
    Recording recording{};
    Instant end{}; ///< not before the last event; time can pass without events

    static RunPrefix from(Recording);

    /// Safe on any thread.
    static RunPrefix from(const Branch&);

    [[nodiscard]] const trace::Trace& trace() const { return *recording.trace; }
    [[nodiscard]] EventId last() const { return EventId(trace().size()); }

    /// Returns the time of the first event.
    [[nodiscard]] Instant begin() const { return last() ? trace()[EventId(1)].at : Instant{}; }

    /// Returns a copy without the events after the given event.
    [[nodiscard]] RunPrefix cutAfter(EventId, Instant newEnd) const;
};

} // namespace lightcone::session

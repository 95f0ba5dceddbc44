#pragma once

#include "engine/session/runner/recording.h"
#include "engine/session/session.h"

namespace lightcone::session {

/// A run up to an instant. It does not grow, even if the branch that it was taken from does.
struct RunPrefix
{
    Recording recording{};
    Instant end{}; ///< not before its last event; time can pass without events

    static RunPrefix from(Recording);

    /// Safe on any thread.
    static RunPrefix from(const Branch&);

    [[nodiscard]] const trace::Trace& trace() const { return *recording.trace; }
    [[nodiscard]] EventId last() const { return EventId(trace().size()); }

    /// The time of its first event.
    [[nodiscard]] Instant begin() const { return last() ? trace()[EventId(1)].at : Instant{}; }

    /// Without what came after that event.
    [[nodiscard]] RunPrefix cutAfter(EventId, Instant newEnd) const;
};

} // namespace lightcone::session

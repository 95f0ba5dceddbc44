#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/trace/trace.h"

#include <functional>
#include <optional>
#include <vector>

namespace lightcone::scenario::pacing {

/// How the events from one text to the next are shown: the run's time as a function of the wall
/// clock. New kinds of messages travel for about a second, repeated ones are faster, idle time
/// passes in a moment, and the whole takes seconds however much happens. It is computed once, in
/// time linear in the number of events.
class Pacing
{
public:
    /// Shows the events after `from` up to and including `to`. `from` can be none: from the start.
    Pacing(trace::TracePtr, EventId from, EventId to);

    /// Whether the reader sees the message of a Send or Duplicate. An empty function: all of them.
    using IsVisible = std::function<bool(EventId)>;

    /// The time in which only unseen messages travel passes like idle time.
    Pacing(trace::TracePtr, EventId from, EventId to, const IsVisible&);

    /// The wall clock's time for all of it; zero if nothing is to be seen.
    [[nodiscard]] Duration length() const;

    /// The run's time after that much wall-clock time. It never decreases.
    [[nodiscard]] Instant instantAt(Duration elapsed) const;

    /// The newest event at that moment: `from` at the beginning, `to` from length() on.
    [[nodiscard]] EventId eventAt(Duration elapsed) const;

    /// The whole idle time that is passing at that moment: "160 ms later". Nothing while something
    /// happens.
    [[nodiscard]] std::optional<Duration> skippedAt(Duration elapsed) const;

    /// The longest time in which the picture stands still.
    [[nodiscard]] Duration longestStillTime() const;

    /// When the run's time is reached; the inverse of instantAt().
    [[nodiscard]] Duration elapsedAt(Instant) const;

private:
    /// A part of the way with one speed.
    struct Segment
    {
        Duration begin{}; ///< wall clock
        Duration length{}; ///< wall clock
        Instant from{};
        Instant to{};
        bool idle = false; ///< nothing is on its way
    };

    [[nodiscard]] const Segment* segmentAt(Duration elapsed) const;

    trace::TracePtr m_trace;
    EventId m_from;
    EventId m_to;
    Instant m_start{};
    Duration m_longestStill{};
    std::vector<Segment> m_segments;
};

/// The same pace for a run whose future is not known: the run's time for each second of the wall
/// clock between the event `last` and the instant `next`, at which something happens again. It
/// looks at the newest events only.
double speedFactorAt(const trace::Trace&, EventId last, Instant next);

/// Plays recorded runs together at that pace; the run that needs most time decides. Returns the
/// instant that is shown after `wall` has passed, from `now` up to `end`.
Instant replayedUntil(const std::vector<trace::TracePtr>&, Instant now, Instant end, Duration wall);

} // namespace lightcone::scenario::pacing

#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/trace/trace.h"

#include <functional>
#include <optional>
#include <vector>

namespace lightcone::scenario::pacing {

/// Maps wall-clock time to run time, for playing the events between two texts. A new kind of
/// message travels for about a second, repeated kinds are faster, and idle time passes almost at
/// once. So playback takes seconds, however much happens. The mapping is computed once, in time
/// linear in the number of events.
class Pacing
{
public:
    /// Covers the events after `from`, up to and including `to`. An unset `from` means the start of
    /// the run.
    Pacing(trace::TracePtr, EventId from, EventId to);

    /// Returns true if the message of a Send or Duplicate event is visible. An empty function makes
    /// all messages visible.
    using IsVisible = std::function<bool(EventId)>;

    /// Treats the time in which only invisible messages travel as idle time.
    Pacing(trace::TracePtr, EventId from, EventId to, const IsVisible&);

    /// Returns the total wall-clock time; zero if there is nothing to show.
    [[nodiscard]] Duration length() const;

    /// Returns the run time after `elapsed` wall-clock time. The result never decreases.
    [[nodiscard]] Instant instantAt(Duration elapsed) const;

    /// Returns the latest event after `elapsed`: `from` at the beginning, and `to` from length()
    /// on.
    [[nodiscard]] EventId eventAt(Duration elapsed) const;

    /// Returns the full length of the idle interval that is being skipped at `elapsed`, for a label
    /// such as "160 ms later". Returns nullopt if the run is not idle.
    [[nodiscard]] std::optional<Duration> skippedAt(Duration elapsed) const;

    /// Returns the longest time for which the picture does not change.
    [[nodiscard]] Duration longestStillTime() const;

    /// Returns the wall-clock time at which a run time is reached; the inverse of instantAt().
    [[nodiscard]] Duration elapsedAt(Instant) const;

private:
    /// A part of the playback with constant speed.
    struct Segment
    {
        Duration begin{}; ///< wall clock
        Duration length{}; ///< wall clock
        Instant from{};
        Instant to{};
        bool idle = false; ///< true if no message is in flight
    };

    [[nodiscard]] const Segment* segmentAt(Duration elapsed) const;

    trace::TracePtr m_trace;
    EventId m_from;
    EventId m_to;
    Instant m_start{};
    Duration m_longestStill{};
    std::vector<Segment> m_segments;
};

/// Returns the speed, in run time per wall-clock time, between the event `last` and the instant
/// `next` of the following event. Applies the rules of Pacing to a run whose future is unknown, and
/// reads only the latest events.
double speedFactorAt(const trace::Trace&, EventId last, Instant next);

/// Plays recorded runs side by side at the speed of speedFactorAt(); the slowest run sets the
/// speed. Returns the instant, between `now` and `end`, to show after `wall` has passed.
Instant replayedUntil(const std::vector<trace::TracePtr>&, Instant now, Instant end, Duration wall);

} // namespace lightcone::scenario::pacing

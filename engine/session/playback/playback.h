#pragma once

#include "engine/session/playback/breakpoint.h"
#include "engine/session/session.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::session {

/// The adaptive pace of lessons. It has no fixed factor: scenario::pacing::speedFactorAt() computes
/// the factor for each moment.
constexpr Pace lessonPace{Pace::Kind::Scaled, 0};

/// The condition at which playback stops.
struct PlaybackGoal
{
    enum class Kind : std::uint8_t { Play, Steps, Until, NextText, End };
    Kind kind = Kind::Play;
    std::uint64_t steps = 0; ///< for Steps: the number of remaining steps
    std::optional<Duration> time{}; ///< for Until: either `time` or `query` is set
    std::optional<analysis::query::Query> query{};
};

/// Controls whether the current branch runs, how fast, and where it stops. The session starts the
/// playback. The source reports each step to the playback, and advances while running() is true.
class Playback
{
public:
    /// `last` and `now` are the branch's current event and time.
    void start(PlaybackGoal, EventId last, Instant now);
    void stop(Status::Kind why, std::string detail = {});

    [[nodiscard]] bool running() const { return m_running; }
    [[nodiscard]] const PlaybackGoal& goal() const { return m_goal; }
    [[nodiscard]] const Status& status() const { return m_status; }

    /// Returns true if a question has interrupted playback, which resumes after the answer.
    [[nodiscard]] bool resumesAfterAnswer() const { return m_resumes; }

    /// Returns the pace for PlaybackGoal::Kind::Play. Other goals are reached as fast as possible.
    [[nodiscard]] Pace pace() const { return m_pace; }
    void setPace(Pace pace) { m_pace = pace; }

    /// Returns true if the playback is running, and virtual time follows real time.
    [[nodiscard]] bool paced() const;

    /// Returns true if the playback is running at lessonPace. The source must then call
    /// adjustSpeed() before each step.
    [[nodiscard]] bool isAtLessonPace() const { return paced() && m_pace == lessonPace; }

    /// Chooses the speed for the time between `now` and the next event, at `next`.
    void adjustSpeed(const trace::TracePtr&, EventId last, Instant now, Instant next);

    /// Returns the current ratio of virtual time to real time.
    [[nodiscard]] double factor() const { return m_pace == lessonPace ? m_factor : m_pace.factor; }

    /// Returns the instant up to which virtual time may advance now.
    [[nodiscard]] Instant limit() const;

    /// Returns the instant at which the goal is reached, if the goal is a time.
    [[nodiscard]] const std::optional<Instant>& until() const { return m_until; }

    /// Returns the real time to sleep before an event at the given instant; at most one frame of
    /// the window.
    [[nodiscard]] Duration sleepBefore(Instant) const;

    /// Call this when the run is too slow for the pace. Virtual time waits at `now`, and later
    /// catches up only the time lost in one sleep.
    void fallBehind(Instant now);

    /// Counts a step, and stops the playback after the goal's last step.
    void countStep();

    /// Stops the playback if the goal's query holds after `last`, or cannot be evaluated. `states`
    /// may be nullptr unless needsStates(). The trace may be a new object with the same events.
    void checkBreakpoint(const trace::TracePtr&, EventId last,
                         const analysis::query::ClusterView* states);
    [[nodiscard]] bool needsStates() const;

    /// If the goal's query refers to past states, returns a new breakpoint, to which the caller
    /// must pass the states at earlier events. Otherwise returns nullptr.
    Breakpoint* breakpointNeedingHistory(const trace::TracePtr&);

    /// Returns true if the playback stops at the end of the scenario. Unless the end is its goal,
    /// it stops there only once, and then plays beyond the end.
    [[nodiscard]] bool stopsAtEnd() const;
    [[nodiscard]] bool passedEnd() const { return m_passedEnd; }
    void setPassedEnd(bool passed) { m_passedEnd = passed; }

    /// Sets the min time to sleep. After each sleep, everything that is due is executed at once.
    void setMinSleep(Duration sleep) { m_minSleep = sleep; }

private:
    void rebaseClock(Instant now, double pastFactor, Duration maximum);

    Duration m_minSleep{};
    using Clock = std::chrono::steady_clock;

    PlaybackGoal m_goal;
    Pace m_pace;
    Status m_status;
    bool m_running = false;
    bool m_resumes = false;
    bool m_passedEnd = false;
    std::optional<Instant> m_until;
    Instant m_begin{}; ///< the virtual time when the real time was m_since
    Clock::time_point m_since{};

    double m_factor = 1; ///< the current factor of lessonPace; valid until m_next
    Instant m_next{};
    std::optional<Breakpoint> m_breakpoint;
    trace::TracePtr m_trace; ///< the trace that m_breakpoint reads
    EventId m_lastChecked{};
};

} // namespace lightcone::session

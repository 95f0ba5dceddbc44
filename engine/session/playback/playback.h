#pragma once

#include "engine/session/playback/breakpoint.h"
#include "engine/session/session.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

namespace lightcone::session {

/// The pace without a factor of its own: scenario::pacing::speedFactorAt() finds one for each
/// moment.
constexpr Pace lessonPace{Pace::Kind::Scaled, 0};

/// How far a run goes on.
struct PlaybackGoal
{
    enum class Kind : std::uint8_t { Play, Steps, Until, NextText };
    Kind kind = Kind::Play;
    std::uint64_t steps = 0; ///< for Steps: how many are left
    std::optional<Duration> time{}; ///< for Until: this or the query
    std::optional<analysis::query::Query> query{};
};

/// Whether the current branch runs, how fast, and where it stops. The session starts it. The source
/// reports its steps to it, and goes on while it is running.
class Playback
{
public:
    /// last, now: where the branch stands.
    void start(PlaybackGoal, EventId last, Instant now);
    void stop(Status::Kind why, std::string detail = {});

    [[nodiscard]] bool running() const { return m_running; }
    [[nodiscard]] const PlaybackGoal& goal() const { return m_goal; }
    [[nodiscard]] const Status& status() const { return m_status; }

    /// Whether a question has interrupted playing, which goes on after the answer.
    [[nodiscard]] bool resumesAfterAnswer() const { return m_resumes; }

    /// The pace of PlaybackGoal::Kind::Play. Other goals are reached as fast as possible.
    [[nodiscard]] Pace pace() const { return m_pace; }
    void setPace(Pace pace) { m_pace = pace; }

    /// Whether it is running, and virtual time follows the real time.
    [[nodiscard]] bool paced() const;

    /// Whether it is running at the pace of lessons. Then the source calls approach() before each
    /// step.
    [[nodiscard]] bool isAtLessonPace() const { return paced() && m_pace == lessonPace; }

    /// Chooses the speed for the time between `now` and the next thing that happens.
    void adjustSpeed(const trace::TracePtr&, EventId last, Instant now, Instant next);

    /// The virtual time for each second at this moment.
    [[nodiscard]] double factor() const { return m_pace == lessonPace ? m_factor : m_pace.factor; }

    /// How far virtual time may advance now.
    [[nodiscard]] Instant limit() const;

    /// The instant at which the goal is reached, if it is a time.
    [[nodiscard]] const std::optional<Instant>& until() const { return m_until; }

    /// The real time to sleep before an event at that instant; at most one frame of the window.
    [[nodiscard]] Duration sleepBefore(Instant) const;

    /// The run is too slow for the pace. Virtual time waits at `now`, and catches up only what
    /// one sleep has cost.
    void fallBehind(Instant now);

    /// Counts a step, and stops after the last one of the goal.
    void countStep();

    /// Stops if the goal's query holds after `last`, or cannot be judged. `states` may be nullptr
    /// unless asksStates(). The trace may be a new one with the same events.
    void checkBreakpoint(const trace::TracePtr&, EventId last,
                         const analysis::query::ClusterView* states);
    [[nodiscard]] bool needsStates() const;

    /// The breakpoint, if it must be shown the states at earlier events before it can judge.
    Breakpoint* breakpointNeedingHistory(const trace::TracePtr&);

    /// Playing stops at the end of a scenario once, and then goes beyond it.
    [[nodiscard]] bool stopsAtEnd() const;
    [[nodiscard]] bool passedEnd() const { return m_passedEnd; }
    void setPassedEnd(bool passed) { m_passedEnd = passed; }

    /// Sleeps at least so long, and then executes all that is due.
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

    double m_factor = 1; ///< of the lessons' pace, up to m_next
    Instant m_next{};
    std::optional<Breakpoint> m_breakpoint;
    trace::TracePtr m_trace; ///< that m_breakpoint reads
    EventId m_lastChecked{};
};

} // namespace lightcone::session

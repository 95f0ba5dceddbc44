#include "engine/session/playback/playback.h"

#include "engine/scenario/pacing/pacing.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {

void Playback::start(PlaybackGoal goal, EventId last, Instant now)
{
    stop(Status::Kind::Paused);
    m_goal = std::move(goal);
    m_running = true;
    m_lastChecked = last;
    m_until = m_goal.time ? std::optional(now + std::min(*m_goal.time, Instant::max() - now))
                          : std::nullopt;
    m_status = {isAtLessonPace() ? Status::Kind::Running
                    : paced()    ? Status::Kind::RunningAtPace
                                 : Status::Kind::RunningUnbounded};
    m_next = now;
    m_begin = now;
    m_since = Clock::now();
}

void Playback::stop(Status::Kind why, std::string detail)
{
    m_resumes = m_running && m_goal.kind == PlaybackGoal::Kind::Play
        && why == Status::Kind::WaitingForAnswer;
    m_running = false;
    m_status = {why, std::move(detail)};
    m_breakpoint.reset();
    m_trace.reset();
}

bool Playback::paced() const
{
    return m_running && m_goal.kind == PlaybackGoal::Kind::Play
        && m_pace.kind == Pace::Kind::Scaled;
}

Instant Playback::limit() const
{
    if (!paced()) {
        return m_until.value_or(Instant::max());
    }
    const std::chrono::duration<double, std::nano> real = Clock::now() - m_since;
    constexpr double maximum = 1e18; // about 30 years in ns, far below an overflow
    const auto reached = m_begin
        + Duration(static_cast<std::int64_t>(std::clamp(real.count() * factor(), 0.0, maximum)));
    return isAtLessonPace() ? std::min(reached, std::max(m_next, m_begin)) : reached;
}

void Playback::adjustSpeed(const trace::TracePtr& trace, EventId last, Instant now, Instant next)
{
    if (next == m_next) {
        return;
    }
    // A sleep usually ends late, and the excess is credited to the next gap between events.
    // Otherwise each of many short gaps would take a whole frame.
    const auto maxCarried = std::chrono::milliseconds(20) + m_minSleep;
    rebaseClock(now, m_factor, maxCarried);
    m_next = next;
    m_factor = scenario::pacing::speedFactorAt(*trace, last, next);
}

Duration Playback::sleepBefore(Instant next) const
{
    using std::chrono::milliseconds;
    constexpr milliseconds frame(16);
    const auto wait = std::chrono::duration<double, std::nano>(next - limit()) / factor();
    const auto sleep = wait > frame ? frame : std::chrono::duration_cast<milliseconds>(wait);
    return std::max<Duration>({sleep, milliseconds(1), m_minSleep});
}

void Playback::fallBehind(Instant now)
{
    rebaseClock(now, paced() ? factor() : 1, m_minSleep);
}

/// Restarts the playback clock at the virtual time `now`. If playback lags behind the wall clock,
/// up to `maximum` of that lag is carried over.
void Playback::rebaseClock(Instant now, double pastFactor, Duration maximum)
{
    const auto present = Clock::now();
    const auto taken = std::chrono::duration<double, std::nano>(now - m_begin) / pastFactor;
    const auto carried = std::clamp<std::chrono::duration<double, std::nano>>(
        present - m_since - taken, {}, maximum);
    m_since = present - std::chrono::duration_cast<Clock::duration>(carried);
    m_begin = now;
}

void Playback::countStep()
{
    if (m_running && m_goal.kind == PlaybackGoal::Kind::Steps && --m_goal.steps == 0) {
        stop(Status::Kind::Paused);
    }
}

void Playback::checkBreakpoint(const trace::TracePtr& trace, EventId last,
                               const analysis::query::ClusterView* states)
{
    if (!m_running || !m_goal.query) {
        return;
    }
    if (trace != m_trace) {
        m_trace = trace;
        m_breakpoint.emplace(*m_goal.query, trace).skipTo(m_lastChecked, states);
    }
    m_lastChecked = last;
    if (const auto holds = m_breakpoint->reached(last, states); !holds || *holds) {
        stop(Status::Kind::Stopped, holds ? m_goal.query->text() : holds.error().message);
    }
}

bool Playback::needsStates() const
{
    return m_goal.query && (m_goal.query->usesStates() || !m_goal.query->usesEvents());
}

Breakpoint* Playback::breakpointNeedingHistory(const trace::TracePtr& trace)
{
    if (!m_goal.query || !m_goal.query->usesPastStates()) {
        return nullptr;
    }
    m_trace = trace;
    return &m_breakpoint.emplace(*m_goal.query, trace);
}

bool Playback::stopsAtEnd() const
{
    using Kind = PlaybackGoal::Kind;
    const bool stopsOnce = m_goal.kind == Kind::Play || m_goal.kind == Kind::NextText;
    return m_running && (m_goal.kind == Kind::End || (stopsOnce && !m_passedEnd));
}

} // namespace lightcone::session

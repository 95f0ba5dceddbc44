#include "engine/session/checks.h"
#include "engine/session/simulated_session.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// The thread of a simulated session. It runs in short slices and executes queued commands between
/// them.
namespace lightcone::session {
namespace {

using std::chrono::milliseconds;

constexpr auto sliceTime = milliseconds(8);
constexpr auto frameTime = milliseconds(16);
constexpr auto momentTime = milliseconds(250);

/// Larger runs are not copied while they play; the copies only serve to disable buttons.
constexpr std::size_t largeRun = std::size_t{16} << 20;

} // namespace

void SimulatedSession::post(std::function<void()> work)
{
    {
        const std::lock_guard lock(m_mutex);
        m_queue.push_back(std::move(work));
        m_hasWork = true;
    }
    m_wake.notify_all();
}

void SimulatedSession::work()
{
    while (runQueue()) {
        if (m_going.mode != Mode::Stopped) {
            slice();
        }
        publish();
        std::unique_lock lock(m_mutex);
        const auto woken = [this] { return m_hasWork.load(); };
        if (m_going.mode == Mode::Stopped) {
            m_wake.wait(lock, woken);
        } else if (const auto time = untilNext(); time > milliseconds(0)) {
            m_wake.wait_for(lock, time, woken);
        }
    }
}

/// Executes queued commands. Returns false when the session ends.
bool SimulatedSession::runQueue()
{
    while (true) {
        std::deque<std::function<void()>> queue;
        {
            const std::lock_guard lock(m_mutex);
            if (m_quit) {
                return false;
            }
            queue.swap(m_queue);
            m_hasWork = false;
        }
        if (queue.empty()) {
            return true;
        }
        for (const auto& each : queue) {
            each();
            m_busy = true;
        }
    }
}

/// How far virtual time may advance now.
Instant SimulatedSession::target() const
{
    auto limit = Instant::max();
    if (m_going.mode == Mode::Play && m_going.pace.kind == Pace::Kind::Scaled) {
        const std::chrono::duration<double, std::nano> real = Clock::now() - m_going.since;
        constexpr double most = 1e18; // thirty years: far below an overflow
        limit = m_going.begin
            + Duration(static_cast<std::int64_t>(
                std::clamp(real.count() * m_going.pace.factor, 0.0, most)));
    }
    return m_going.until ? std::min(limit, *m_going.until) : limit;
}

void SimulatedSession::slice()
{
    const auto end = Clock::now() + sliceTime;
    const auto limit = target();
    for (unsigned count = 0; m_going.mode != Mode::Stopped; ++count) {
        if (count % 32 == 31 && (m_hasWork || Clock::now() >= end)) {
            // The run is too slow for the pace. Virtual time waits instead of catching up later.
            m_going.begin = current().course->run().now();
            m_going.since = Clock::now();
            return;
        }
        if (!goOn(limit)) {
            return;
        }
    }
}

/// Executes one event. Returns false if nothing may happen now.
bool SimulatedSession::goOn(Instant limit)
{
    auto& course = *current().course;
    const auto next = course.nextAt();
    if (!next || *next > limit) {
        if (m_going.until && limit >= *m_going.until) {
            course.waitUntil(*m_going.until);
            stop(Status::Kind::Paused);
        } else if (!next) {
            stop(Status::Kind::NothingLeft);
        }
        return false;
    }
    const auto before = course.run().last();
    course.advance();
    m_busy = true;
    if (course.run().last() == before) {
        noticeEnd();
        return true;
    }
    if (fillsTheMemory(before, course.run().last())) {
        stop(Status::Kind::Stopped,
             fmt::format("a run of {} events fills the memory", course.run().last().value));
    } else if (m_going.mode == Mode::Telling && reachedText(before)) {
        stop(question() ? Status::Kind::WaitingForAnswer : Status::Kind::WaitingForReader);
    } else if (question()) {
        const bool playing = m_going.mode == Mode::Play;
        stop(Status::Kind::WaitingForAnswer);
        m_wasPlaying = playing;
    } else if (const auto why = reachedBreakpoint()) {
        stop(Status::Kind::Stopped, *why);
    } else if (m_going.mode == Mode::Steps && --m_going.stepsLeft == 0) {
        stop(Status::Kind::Paused);
    } else {
        noticeEnd();
    }
    return true;
}

void SimulatedSession::noticeEnd()
{
    const bool isTold = m_going.mode == Mode::Play || m_going.mode == Mode::Telling;
    if (!m_toldEnd && isTold && current().course->run().over()) {
        m_toldEnd = true;
        stop(current().course->run().failures().empty() ? Status::Kind::Over
                                                        : Status::Kind::OverWithFailure);
    }
}

void SimulatedSession::setBreakpoint(query::Query query)
{
    const auto& course = *current().course;
    auto& breakpoint = m_going.breakpoint.emplace(std::move(query), course.trace());
    if (breakpoint.asksPastStates()) {
        // Past states are available only by replaying the run, and only for its simulated part.
        const auto view = course.view();
        const auto again = view.runAt(m_past.end);
        breakpoint.pass(m_past.end, nullptr);
        while (again->last() < course.run().last() && again->advance({nullptr, view.trace})) {
            breakpoint.pass(again->last(), &again->cluster());
        }
    }
    breakpoint.pass(course.run().last(), nullptr);
}

std::optional<std::string> SimulatedSession::reachedBreakpoint()
{
    const auto& run = current().course->run();
    return m_going.breakpoint ? m_going.breakpoint->reached(
               run.last(), m_going.breakpoint->asksStates() ? &run.cluster() : nullptr)
                              : std::nullopt;
}

void SimulatedSession::startGoing(Mode mode)
{
    m_problem.clear();
    if (question()) {
        m_problem = "Answer the question first";
        return;
    }
    if (current().sealed) {
        setCurrent(*addTrack(current(), current().course->run().last(), "continued"));
        m_toldEnd = true;
    }
    m_going = {};
    m_going.mode = mode;
    m_going.pace = mode == Mode::Play ? m_pace : Pace{Pace::Kind::Unbounded, 1};
    m_going.begin = current().course->run().now();
    m_going.since = Clock::now();
    m_status = {m_going.pace.kind == Pace::Kind::Unbounded ? Status::Kind::RunningUnbounded
                                                           : Status::Kind::RunningAtPace};
}

/// Executes what is due, so that virtual time is the instant that the user saw.
void SimulatedSession::catchUp()
{
    if (m_going.mode != Mode::Play || m_going.pace.kind != Pace::Kind::Scaled) {
        return;
    }
    const auto limit = target();
    const auto end = Clock::now() + sliceTime;
    while (m_going.mode != Mode::Stopped && Clock::now() < end && goOn(limit)) { }
    auto& course = *current().course;
    const auto next = course.nextAt();
    course.waitUntil(next ? std::min(limit, *next) : limit);
}

void SimulatedSession::stop(Status::Kind why, std::string detail)
{
    if (m_going.mode == Mode::Play && m_going.pace.kind == Pace::Kind::Scaled) {
        auto& course = *current().course;
        const auto next = course.nextAt();
        const auto limit = target();
        if (next) {
            course.waitUntil(std::min(limit, *next));
        }
    }
    m_going.mode = Mode::Stopped;
    m_wasPlaying = false;
    m_status = Status{why, std::move(detail)};
    m_busy = true;
}

milliseconds SimulatedSession::untilNext() const
{
    if (m_going.mode != Mode::Play || m_going.pace.kind != Pace::Kind::Scaled) {
        return milliseconds(0);
    }
    const auto next = current().course->nextAt();
    if (!next) {
        return milliseconds(0);
    }
    const auto wait =
        std::chrono::duration<double, std::nano>(*next - target()) / m_going.pace.factor;
    if (wait > frameTime) {
        return frameTime;
    }
    return std::max(milliseconds(1), std::chrono::duration_cast<milliseconds>(wait));
}

Snapshot SimulatedSession::describe() const
{
    Snapshot snapshot;
    const auto& run = current().course->run();
    snapshot.running = m_going.mode != Mode::Stopped;
    snapshot.finished = !current().course->nextAt();
    snapshot.pace = m_pace;
    snapshot.current = current().id;
    for (const auto& track : m_tracks) {
        if (track->hidden) {
            continue;
        }
        const auto& its = track->course->run();
        Branch branch{
            track->id,        track->name, track->parent, track->forkedAt, track->course->trace(),
            its.last().value, its.now()};
        branch.story = track->story;
        branch.states = statesOf(track->course->view());
        branch.can = track->sealed ? recordingAbilities(true)
            : m_past.states        ? whatIfAbilities
                                   : Abilities{};
        if (track.get() == m_current && snapshot.running
            && m_going.pace.kind == Pace::Kind::Scaled) {
            const auto next = track->course->nextAt();
            branch.now = std::max(its.now(), std::min(target(), next.value_or(its.now())));
        }
        snapshot.branches.push_back(std::move(branch));
    }
    for (const auto& verdict : run.monitor().verdicts()) {
        snapshot.checks.push_back(checkOf(verdict, run.last()));
    }
    snapshot.lessons = lessons();
    snapshot.remarks = run.remarks(current().course->output());
    snapshot.opensAt = m_opensAt;
    snapshot.question = question();
    snapshot.status = m_status;
    snapshot.problem = m_problem;
    return snapshot;
}

void SimulatedSession::publish()
{
    const bool running = m_going.mode != Mode::Stopped;
    if (m_published && !m_busy && !running) {
        return;
    }
    auto next = std::make_shared<Published>();
    next->snapshot = describe();
    const auto& course = *current().course;
    for (const auto& track : m_tracks) {
        if (!track->hidden) {
            next->views.emplace_back(track->id, track->course->view());
            next->answers.push_back(track->answers);
        }
    }
    next->canUndo = course.run().interventionsDone() > current().inherited;
    next->canRedo = !current().redo.empty();
    const auto now = Clock::now();
    const bool old = now - m_momentAt > momentTime && course.frameSize() < largeRun;
    if (!running || !m_published || old) {
        next->moment = std::make_shared<Runner>(course.run());
        m_momentAt = now;
    } else {
        next->moment = m_published->moment;
    }
    m_busy = false;
    {
        const std::lock_guard lock(m_mutex);
        next->snapshot.revision = m_published ? m_published->snapshot.revision + 1 : 1;
        m_published = std::move(next);
    }
    m_publishedMore.notify_all();
}

} // namespace lightcone::session

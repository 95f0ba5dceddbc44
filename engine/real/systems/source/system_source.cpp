#include "engine/real/systems/source/system_source.h"

#include "engine/real/support/hosting/acts.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::systems {
namespace {

/// How often the run's thread publishes its report, and how often the session's thread fetches it.
constexpr std::chrono::milliseconds systemMoment{40};

} // namespace

SystemSource::SystemSource(PlanPtr plan)
    : session::Source({.changePace = false,
                       .fork = false,
                       .endProcesses = true,
                       .simulate = false,
                       .repeat = false})
    , m_plan(std::move(plan))
    , m_run(m_plan)
    , m_published{std::make_shared<const RunReport>(m_run.report())}
    , m_known(m_published)
    , m_checks(m_plan->bound->about)
{
    m_thread = std::thread([this] { threadMain(); });
}

SystemSource::~SystemSource()
{
    SystemSource::close();
}

void SystemSource::close()
{
    m_closing = true;
    m_run.loop().post([] { });
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

void SystemSource::threadMain()
{
    m_run.start();
    for (Instant next{}; !m_closing && !m_run.isOver();) {
        m_run.runOnce(systemMoment);
        if (m_run.loop().now() >= next) {
            next = m_run.loop().now() + systemMoment;
            publish();
        }
    }
    m_run.stop();
    publish();
}

void SystemSource::publish()
{
    auto report = std::make_shared<const RunReport>(m_run.report());
    const EventId last(report->states->trace()->size());
    const std::lock_guard lock(m_mutex);
    m_published = {std::move(report), last};
}

/// Takes what the run's thread has published.
void SystemSource::fetchPublished()
{
    std::unique_lock lock(m_mutex);
    const auto before = std::exchange(m_known, m_published).report;
    auto refusals = std::exchange(m_refusals, {});
    lock.unlock();
    const auto& report = *m_known.report;
    if (report.members != before->members || report.over != before->over
        || report.began != before->began) {
        invalidate();
    }
    if (report.problem != before->problem) {
        pendingUpdate().problem = report.problem;
    }
    for (auto& refusal : refusals) {
        if (refusal.empty()) {
            pendingUpdate().acted = m_acted = true;
            moveHeadTo(m_known.last);
        } else {
            pendingUpdate().problem = std::move(refusal);
        }
    }
}

void SystemSource::moveHeadTo(EventId head)
{
    if (head <= m_head) {
        return;
    }
    m_checks.readEvents(*trace(), head);
    m_head = head;
    m_now = std::max(m_now, (*trace())[head].at);
    invalidate();
}

void SystemSource::start(session::Playback& playback)
{
    m_follows = playback.goal().kind == session::PlaybackGoal::Kind::Play;
    if (auto* breakpoint = playback.breakpointNeedingHistory(trace())) {
        for (EventId id(1); id <= m_head; ++id.value) {
            const auto state = m_known.report->states->at(id);
            const analysis::query::RecordedCluster nodes(state);
            breakpoint->skipTo(id, &nodes);
        }
    }
}

/// A real system cannot be stepped manually, so manual mode makes the head follow the live run.
void SystemSource::halt(const session::Playback&, HaltReason why)
{
    m_follows = why == HaltReason::Manual;
}

Duration SystemSource::advance(session::Playback& playback)
{
    fetchPublished();
    Duration rest = systemMoment;
    if (m_follows) {
        // Update less often when many events arrive, because drawing each view takes CPU time from
        // the loaded cluster.
        constexpr std::uint64_t manyEvents = 200;
        rest = m_known.last.value > m_head.value + manyEvents ? 5 * systemMoment : systemMoment;
        moveHeadTo(m_known.last);
        // Advance the time even without events. Otherwise a hanging request would never be
        // reported.
        if (const auto now = m_run.loop().now() - systemMoment;
            !m_known.report->over && now - m_now > 10 * systemMoment) {
            m_now = now;
            invalidate();
        }
    } else if (playback.running()) {
        rest = advancePlayback(playback);
    }
    if (m_known.report->over && m_head == m_known.last && (m_follows || playback.running())) {
        m_follows = false;
        playback.stop(session::Status::Kind::NothingLeft);
        invalidate();
    }
    return m_known.report->over && !playback.running() ? session::untilWoken : rest;
}

/// Moves the head towards the playback's goal: a step, a time or a breakpoint. Returns how long the
/// caller may sleep.
Duration SystemSource::advancePlayback(session::Playback& playback)
{
    constexpr int eventsAtOnce = 32;
    for (int count = 0; count < eventsAtOnce && playback.running(); ++count) {
        if (m_head == m_known.last) {
            return systemMoment;
        }
        const EventId next(m_head.value + 1);
        const auto& event = (*trace())[next];
        if (const auto until = playback.until(); until && event.at > *until) {
            m_now = *until;
            playback.stop(session::Status::Kind::Paused);
            break;
        }
        moveHeadTo(next);
        if (playback.goal().query) {
            const auto state =
                playback.needsStates() ? m_known.report->states->at(next) : trace::ClusterState{};
            const analysis::query::RecordedCluster nodes(state);
            playback.checkBreakpoint(trace(), next, &nodes);
        } else if (trace::isStep(event) || event.kind == trace::Kind::Act) {
            playback.countStep();
        }
    }
    return {};
}

/// Performs a user's action. The action applies to the live cluster, so the head moves to the
/// latest event once the action has succeeded.
void SystemSource::act(const session::UserAct& act, session::Playback&)
{
    if (m_known.report->over) {
        pendingUpdate().problem = "Cannot " + act.name + ": the cluster has ended";
        return;
    }
    m_run.loop().post([this, name = act.name] {
        const auto statement = support::hosting::parseUserCommand(name);
        const auto done = statement ? m_run.perform(*statement) : statement.error();
        publish();
        const std::lock_guard lock(m_mutex);
        m_refusals.push_back(done ? "" : "Cannot " + name + ": " + done.error().message);
    });
}

std::optional<std::string> SystemSource::whyNotAt(const session::UserAct& act, EventId) const
{
    return "Cannot " + act.name + " there: a real system cannot go back; go to the end of the run";
}

Result<session::Source::Fork> SystemSource::fork(EventId, const std::string&,
                                                 const std::string&) const
{
    return fail("a real system cannot go back, so its run cannot be forked");
}

} // namespace lightcone::real::systems

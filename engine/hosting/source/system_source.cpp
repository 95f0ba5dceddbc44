#include "engine/hosting/source/system_source.h"

#include "engine/hosting/world/orders.h"
#include "engine/session/checks.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
namespace {

/// How often the run's thread publishes, and the session's thread looks.
constexpr std::chrono::milliseconds systemMoment{40};

bool tellsLesson(const hosting::systems::Plan& plan)
{
    return std::ranges::any_of(plan.bound->scenario.lines, [](const scenario::Line& line) {
        return std::holds_alternative<scenario::Say>(line.statement)
            || std::holds_alternative<scenario::Ask>(line.statement);
    });
}

} // namespace

SystemSource::SystemSource(hosting::systems::PlanPtr plan)
    : Source({.changePace = tellsLesson(*plan),
              .fork = false,
              .endProcesses = true,
              .simulate = false,
              .repeat = false})
    , m_plan(std::move(plan))
    , m_run(m_plan)
    , m_published{std::make_shared<const hosting::systems::Report>(m_run.report())}
    , m_known(m_published)
    , m_follows(!can().changePace)
{
    for (const auto& card : m_plan->bound->about.card.invariants) {
        m_checks.push_back({card});
    }
    m_thread = std::thread([this] { work(); });
}

SystemSource::~SystemSource()
{
    SystemSource::close();
}

void SystemSource::close()
{
    m_closing = true;
    m_run.loop().post([] {});
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

void SystemSource::work()
{
    m_run.start();
    for (Instant next{}; !m_closing && !m_run.isOver();) {
        m_run.turn(systemMoment);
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
    auto report = std::make_shared<const hosting::systems::Report>(m_run.report());
    const EventId last(report->states->trace()->size());
    const std::lock_guard lock(m_mutex);
    m_published = {std::move(report), last};
}

/// Takes what the run's thread has published.
void SystemSource::listen()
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
        news().problem = report.problem;
    }
    for (auto& refusal : refusals) {
        if (refusal.empty()) {
            news().acted = m_acted = true;
            show(m_known.last);
        } else {
            news().problem = std::move(refusal);
        }
    }
}

void SystemSource::show(EventId head)
{
    if (head <= m_head) {
        return;
    }
    trace::forEach(
        *trace(), EventId(m_head.value + 1), head,
        [&](EventId id, const trace::Event& event) { readVerdict(m_checks, id, event); });
    m_head = head;
    m_now = (*trace())[head].at;
    invalidate();
}

void SystemSource::start(Playback& playback)
{
    m_follows =
        playback.goal().kind == Goal::Kind::Play && (!can().changePace || isOver() || m_leftScript);
    if (auto* breakpoint = playback.needsPastStates(trace())) {
        for (EventId id(1); id <= m_head; ++id.value) {
            const auto state = m_known.report->states->at(id);
            const query::RecordedCluster nodes(state);
            breakpoint->pass(id, &nodes);
        }
    }
}

/// A real system does not wait for a hand, so the head follows it then.
void SystemSource::halt(const Playback&, Halt why)
{
    m_follows = why == Halt::ByHand;
}

Duration SystemSource::advance(Playback& playback)
{
    listen();
    Duration rest = systemMoment;
    if (m_follows) {
        show(m_known.last);
    } else if (playback.running()) {
        rest = walk(playback);
    }
    if (m_known.report->over && m_head == m_known.last && (m_follows || playback.running())) {
        m_follows = false;
        playback.stop(Status::Kind::NothingLeft);
        invalidate();
    }
    return m_known.report->over && !playback.running() ? untilWoken : rest;
}

/// Shows the next events, as far as the playback allows. Returns how long no other is due.
Duration SystemSource::walk(Playback& playback)
{
    constexpr int eventsAtOnce = 32;
    for (int count = 0; count < eventsAtOnce && playback.running(); ++count) {
        if (m_head == m_known.last) {
            playback.fallBehind(m_now);
            return systemMoment;
        }
        const EventId next(m_head.value + 1);
        const auto at = (*trace())[next].at;
        if (playback.followsMessages()) {
            playback.approach(trace(), m_head, m_now, at);
        }
        if (at > playback.limit() && !playback.until()) {
            return playback.sleepBefore(at);
        }
        if (at > playback.limit()) {
            m_now = *playback.until();
            playback.stop(Status::Kind::Paused);
        } else {
            show(next);
            judge(playback);
        }
    }
    return {};
}

/// Stops the playback if the head is its goal.
void SystemSource::judge(Playback& playback)
{
    using Kind = Status::Kind;
    if (asks()) {
        playback.stop(Kind::WaitingForAnswer);
    } else if (playback.goal().kind == Goal::Kind::NextText && isStopOfLesson(m_head)) {
        playback.stop(Kind::WaitingForReader);
    } else if (playback.goal().query) {
        const auto state =
            playback.asksStates() ? m_known.report->states->at(m_head) : trace::ClusterState{};
        const query::RecordedCluster nodes(state);
        playback.judge(trace(), m_head, &nodes);
    } else if (const auto& event = (*trace())[m_head];
               trace::isStep(event) || event.kind == trace::Kind::Act) {
        playback.countStep();
    }
    if (playback.stopsAtEnd() && isOver()) {
        playback.setPassedEnd(true);
        playback.stop(m_known.report->good() ? Kind::Over : Kind::OverWithFailure);
    }
}

/// A text, or the event that decides a question that was answered.
bool SystemSource::isStopOfLesson(EventId id) const
{
    const auto& report = *m_known.report;
    return std::ranges::any_of(report.texts, [&](const auto& text) {
        return text.second.at == id
            || (m_answers.contains(text.first) && report.lines[text.first].at == id);
    });
}

bool SystemSource::isOver() const
{
    const auto end = m_known.report->scriptEnd;
    return end && m_head >= end;
}

/// The place of the question at the head, if it is open.
std::optional<std::size_t> SystemSource::asked() const
{
    for (const auto& [place, text] : m_known.report->texts) {
        if (text.at == m_head && !m_follows && !m_leftScript && !m_answers.contains(place)
            && (*trace())[m_head].kind == trace::Kind::Ask) {
            return place;
        }
    }
    return std::nullopt;
}

void SystemSource::answer(const std::string& choice)
{
    if (const auto place = asked()) {
        m_answers[*place] = choice;
    }
}

void SystemSource::leaveScript()
{
    m_leftScript = true;
    m_run.loop().post([this] { m_run.leaveScript(); });
}

/// The act meets the cluster as it is now, so the head goes there.
void SystemSource::act(const UserAct& act, Playback&)
{
    if (m_known.report->over) {
        news().problem = "Cannot " + act.name + ": the cluster has ended";
        return;
    }
    m_run.loop().post([this, name = act.name] {
        const auto statement = hosting::readOrder(name);
        const auto done = statement ? m_run.perform(*statement) : statement.error();
        publish();
        const std::lock_guard lock(m_mutex);
        m_refusals.push_back(done ? "" : "Cannot " + name + ": " + done.error().message);
    });
}

std::optional<std::string> SystemSource::whyNotAt(const UserAct& act, EventId) const
{
    return "Cannot " + act.name + " there: a real system cannot go back; go to the end of the run";
}

Result<Source::Fork> SystemSource::fork(EventId, const std::string&, const std::string&) const
{
    return fail("a real system cannot go back, so its run cannot be forked");
}

} // namespace lightcone::session

#include "engine/real/systems/proxy/run.h"

#include "engine/analysis/checkers/checks.h"
#include "engine/real/support/hosting/acts.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/sim/lines.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems {

using analysis::checkers::VerdictStatus;
using trace::Kind;
using trace::Life;

namespace {

constexpr Duration longestClusterStart = std::chrono::seconds(60);
constexpr Duration longestPoll = std::chrono::seconds(1);

/// Returns true if the scenario expects a violation, or if one of its questions predicts the very
/// response that cannot be linearized.
bool expectsAnomaly(const scenario::parser::Scenario& written, const trace::Trace& trace,
                    EventId response)
{
    bool expects = std::ranges::any_of(written.lines, [](const scenario::parser::Line& line) {
        const auto* expect = std::get_if<scenario::parser::Expect>(&line.statement);
        return expect != nullptr && expect->kind == scenario::parser::Expect::Kind::Violated;
    });
    trace::forEach(trace, response, EventId(trace.size()), [&](EventId, const trace::Event& event) {
        expects = expects || (event.kind == Kind::Expect && event.cause == response);
    });
    return expects;
}

} // namespace

/// Applies each kind of action to the cluster.
struct SystemRun::ActionApplier
{
    SystemRun& run;
    EventId act;

    void operator()(const sim::Request& request) const { run.m_clients->request(request, act); }
    void operator()(const sim::Load& load) const { run.m_clients->load(load, act); }
    void operator()(const sim::StopLoad&) const { run.m_clients->stopLoad(); }
    void operator()(const sim::CloseConnection& close) const
    {
        run.m_proxies->reset(close.from, close.to);
    }
    void operator()(const sim::Restart& restart) const { run.boot(restart.node, act); }

    void operator()(const sim::Crash& crash) const
    {
        if (auto* service = run.serviceOf(crash.node)) {
            service->crash();
        } else {
            run.m_processes->readOutput(crash.node, run.m_loop.now(), *run.m_report.output);
            run.m_processes->kill(crash.node);
        }
        run.recordCrash(crash.node, act, trace::CrashReason::Hand);
    }

    void operator()(const sim::Pause& pause) const
    {
        if (run.serviceOf(pause.node) == nullptr) {
            run.m_processes->pause(pause.node);
        }
        run.m_recorder.add({act, {}, pause.node, {}, Kind::Pause});
    }

    void operator()(const sim::Resume& resume) const
    {
        run.m_recorder.add({act, {}, resume.node, {}, Kind::Resume});
        if (run.serviceOf(resume.node) == nullptr) {
            run.m_processes->resume(resume.node);
        }
        run.m_clients->onLifeChanged();
        run.m_proxies->reapplyFaults();
    }

    template <std::convertible_to<faults::network::NetworkFault> Fault>
    void operator()(const Fault& fault) const
    {
        const auto changes = run.m_network.apply(fault);
        run.logNetwork();
        // All changes get the same timestamp, so that the views draw them as one marker.
        auto& journal = run.m_recorder.journal();
        for (const auto& change : changes) {
            journal.add(change.event(act, {}));
        }
        for (const auto& change : changes) {
            if (change.releases != 0) {
                run.m_proxies->reapplyFaults(change.releases);
            }
        }
        run.m_proxies->reapplyFaults();
    }

    template <class Other>
    void operator()(const Other&) const
    {
        check(false, "an action that a real system can have");
    }
};

bool RunReport::passed() const
{
    return began && problem.empty() && !hasUnexpectedViolation
        && !std::ranges::contains(lines, scenario::interpreter::LineReport::Status::Failed,
                                  &scenario::interpreter::LineReport::status);
}

SystemRun::SystemRun(PlanPtr plan)
    : m_plan(std::move(plan))
    , m_recorder(*m_plan->system, about(), [this] { return m_loop.now(); })
    , m_network(m_plan->bound->setup->ids(), m_plan->bound->settings.link(), Dice(about().seed))
    , m_activeFaults({.members = m_plan->bound->setup->ids(), .names = about().names()})
    , m_pollers(about().members.size())
    , m_faults(
          m_loop, m_plan->faults, m_plan->bound->setup->ids(), Dice(about().seed).fork(0xFA17),
          [this](const sim::Action& fault) { return applyAction(fault, {}).has_value(); },
          [this](const std::string& name) {
              m_procedure = m_plan->system->procedure(m_processes->layout(), name);
          })
    , m_script(*this)
    , m_tick(m_loop)
    , m_report{std::make_shared<trace::LoggedStates>(m_recorder.trace(), m_recorder.log())}
    , m_queried(std::make_shared<trace::LoggedStates>(m_recorder.trace(), m_recorder.log()))
    , m_recorded(about().card.invariants.size(), VerdictStatus::NotChecked)
{
    m_report.members.resize(m_pollers.size());
    m_report.verdicts.resize(m_recorded.size());
    std::vector<NodeId> clients;
    for (std::uint32_t i = 1; i <= about().clients.size(); ++i) {
        clients.push_back(clientId(i));
    }
    m_recorder.log()->recordClients({}, std::move(clients));
}

SystemRun::~SystemRun() = default;

Result<void> SystemRun::prepare()
{
    const auto ports =
        m_proxies.emplace(m_loop, *m_plan->system, m_network, m_recorder).listen(m_pollers.size());
    auto processes = ports ? Processes::prepare(*m_plan, *ports) : ports.error();
    if (!processes) {
        return processes.error();
    }
    m_processes = std::move(*processes);
    const auto& layout = m_processes->layout();
    m_recorder.startChecking(layout);
    m_proxies->serve(layout,
                     [this](auto from, auto to) { return m_processes->diallerOf(from, to); });
    const auto& system = *m_plan->system;
    const ServiceRunner::Dependencies around{m_loop,     system,           layout,  *m_proxies,
                                             m_recorder, *m_report.output, m_shared};
    for (const auto& member : about().members) {
        if (m_processes->isService(member.id)) {
            m_services.try_emplace(member.id, around, member.id);
        }
    }
    m_clients.emplace(
        m_loop, system, layout, m_plan->bound->settings, m_recorder, [this](NodeId id) {
            auto* service = serviceOf(id);
            return service != nullptr ? service->client()
                                      : m_plan->system->clientAt(m_loop, m_processes->layout(), id);
        });
    return {};
}

ServiceRunner* SystemRun::serviceOf(NodeId id)
{
    const auto found = m_services.find(id);
    return found != m_services.end() ? &found->second : nullptr;
}

void SystemRun::start()
{
    if (const auto done = prepare(); !done) {
        stop(done.error().message);
        return;
    }
    for (const auto& member : about().members) {
        boot(member.id, {});
    }
    tick();
}

void SystemRun::boot(NodeId id, EventId cause)
{
    const auto& layout = m_processes->layout();
    auto* service = serviceOf(id);
    if (auto launch = cause ? m_plan->system->restartSpec(layout, id, m_recorder.freshStates())
                            : std::nullopt) {
        m_processes->setLaunchSpec(id, std::move(*launch));
    }
    m_recorder.add({cause, {}, id, {}, cause ? Kind::Restart : Kind::Start});
    m_proxies->reapplyFaults();
    if (const auto done = service != nullptr ? service->start() : m_processes->start(id); !done) {
        m_report.problem = done.error().message;
        recordCrash(id, {}, trace::CrashReason::Stopped);
        return;
    }
    auto& member = m_report.members[id.value - 1];
    if (service != nullptr) {
        member.ready = true;
        return;
    }
    member.address = {"127.0.0.1", layout.siteOf(id).clientPort};
    member.connectCommand = m_plan->system->connectCommand(layout.siteOf(id));
    m_pollers[id.value - 1] = {m_plan->system->probeAt(
        m_loop, layout, id, [this](auto name) { return m_processes->resolve(name); })};
}

/// Records a crash after the member's process has ended, and updates its clients and proxies.
void SystemRun::recordCrash(NodeId id, EventId cause, trace::CrashReason reason)
{
    m_recorder.add({cause, {}, id, {}, Kind::Crash, static_cast<std::uint8_t>(reason)});
    m_pollers[id.value - 1] = {};
    m_clients->onLifeChanged();
    m_proxies->reapplyFaults();
}

void SystemRun::runOnce(Duration maximum)
{
    if (isOver()) {
        return;
    }
    auto due = m_report.began && !scriptIsOver() ? m_script.due() : Instant::max();
    for (const auto& [id, service] : m_services) {
        due = std::min(due, service.due());
    }
    m_loop.runOnce(std::min(maximum, due - m_loop.now()));
    serveScript();
    stepServices();
    if (m_stops || (!m_report.began && !m_report.problem.empty())) {
        stop();
    }
}

/// Runs the services' due steps. The scenario runs after each step, so that a line such as `until`
/// sees a step's events before the next step begins.
void SystemRun::stepServices()
{
    constexpr int maxSteps = 64;
    for (auto& [id, service] : m_services) {
        for (int i = 0; i < maxSteps && !m_stops && service.step(); ++i) {
            serveScript();
        }
    }
}

void SystemRun::serveScript()
{
    if (!m_report.began || scriptIsOver() || isOver()
        || (m_served == m_recorder.last() && m_script.due() > m_loop.now())) {
        return;
    }
    m_served = m_recorder.journal().last();
    m_script.runDueLines();
    if (m_script.done()) {
        endScript();
    }
}

void SystemRun::endScript()
{
    recordVerdicts();
    m_recorder.journal();
    m_script.finish();
    m_report.scriptEnd = m_recorder.last();
    m_checker.reset();
}

void SystemRun::tick()
{
    m_tick.set(pollInterval, [this] { tick(); });
    for (const auto& exit : m_processes->collectExits(m_loop.now(), *m_report.output)) {
        const auto text = about().nameOf(exit.node) + " has ended " + exit.how;
        m_report.problem = m_report.problem.empty() ? text : m_report.problem;
        recordCrash(exit.node, m_recorder.addText(Kind::Note, exit.node, {}, text),
                    trace::CrashReason::Stopped);
    }
    m_recorder.tick();
    for (const auto& member : about().members) {
        poll(member.id);
    }
    stepProcedure();
    if (++m_ticks % 3 == 0) {
        recordVerdicts();
    }
    if (session::isMemoryLow(std::exchange(m_ticked, m_recorder.last()), m_recorder.last())) {
        m_report.problem = fmt::format("out of memory after {} events", m_ticked.value);
        m_stops = true;
    }
    // Run the script again even without a new event, because the history check finishes without
    // one.
    m_served = {};
    awaitReadiness();
}

void SystemRun::stepProcedure()
{
    if (!m_procedure) {
        return;
    }
    std::vector<FaultProcedure::Member> members;
    for (auto& state : m_recorder.freshStates()) {
        const NodeId id(static_cast<std::uint32_t>(members.size() + 1));
        members.push_back({m_recorder.lifeOf(id) == Life::Up, std::move(state)});
    }
    const auto lines = m_procedure->next(members);
    if (!lines) {
        m_procedure.reset();
        m_faults.resume();
        return;
    }
    for (const auto& line : *lines) {
        // Ignore a failure: the user may already have performed the same action manually.
        (void)perform(support::hosting::parseUserCommand(line).value());
    }
}

void SystemRun::poll(NodeId id)
{
    if (auto* service = serviceOf(id)) {
        service->recordState();
    }
    auto& poller = m_pollers[id.value - 1];
    if (!poller.probe || std::exchange(poller.waits, true)) {
        return;
    }
    m_recorder.onPollStarted(id);
    poller.probe->poll(
        longestPoll,
        [this, id, asked = m_loop.now(), before = m_recorder.last()](Result<MemberStatus> status) {
            m_pollers[id.value - 1].waits = false;
            m_pollers[id.value - 1].asked = asked;
            auto& member = m_report.members[id.value - 1];
            member.pollError = status ? "" : status.error().message;
            if (status) {
                member.ready = member.ready || status->ready;
                if (auto* checker = m_recorder.checker()) {
                    checker->onPoll(id, *status, before, m_recorder.last());
                }
                m_recorder.onPoll(id, std::move(status->state), asked, status->changes);
            }
        });
}

void SystemRun::awaitReadiness()
{
    if (m_report.began || !m_report.problem.empty()) {
        return;
    }
    const auto& members = m_report.members;
    const auto late = std::ranges::find(members, false, &RunReport::Member::ready);
    if (late == members.end()) {
        m_report.began = true;
        m_recorder.addText(Kind::Note, {}, {}, "the cluster is ready");
        m_begin = m_recorder.journal().now();
        m_script.begin();
        m_faults.begin();
    } else if (m_loop.now() > Instant(longestClusterStart)) {
        m_report.problem = fmt::format(
            "{} is not ready after {}: {}",
            about().members[static_cast<std::size_t>(late - members.begin())].name,
            toText(longestClusterStart),
            late->pollError.empty() ? "the member has not joined its cluster" : late->pollError);
    }
}

void SystemRun::recordVerdicts()
{
    const auto before = std::exchange(m_report.verdicts, m_recorder.verdicts());
    for (std::size_t i = 0; i < m_recorded.size(); ++i) {
        const auto& verdict = m_report.verdicts[i];
        const bool breaksAgain = verdict.isViolated() && verdict.event != before[i].event;
        if (verdict.status() <= std::max(m_recorded[i], VerdictStatus::Holds) && !breaksAgain) {
            continue;
        }
        m_recorded[i] = verdict.status();
        if (verdict.isViolated()) {
            m_recorder.journal().recordVerdict(verdict, i);
            m_report.hasUnexpectedViolation = m_report.hasUnexpectedViolation
                || !m_script.script().expectsViolation(about().card.invariants[i].name);
        } else {
            // An inconclusive result may still change, so record it as a note and not as a verdict.
            const auto node = verdict.event ? (*m_recorder.trace())[verdict.event].node : NodeId{};
            m_recorder.addText(Kind::Note, node, verdict.event,
                               analysis::checkers::recordedText(verdict));
        }
    }
}

void SystemRun::stopFaultsAndLoad()
{
    m_faults.end();
    m_procedure.reset();
    if (m_clients) {
        m_clients->stopLoad();
    }
}

void SystemRun::stop(std::string problem)
{
    if (isOver()) {
        return;
    }
    if (m_report.problem.empty()) {
        m_report.problem = std::move(problem);
    }
    if (m_report.began && !scriptIsOver()) {
        endScript();
    }
    recordVerdicts();
    for (std::size_t i = 0; i < m_recorded.size(); ++i) {
        const auto& verdict = m_report.verdicts[i];
        if (verdict.status() != VerdictStatus::Holds && !verdict.isViolated()) {
            m_recorder.journal().recordVerdict(verdict, i);
        }
    }
    m_report = report();
    if (const auto unknown = m_report.traffic.unknownBytes; unknown > 0) {
        m_recorder.addText(Kind::Note, {}, {}, unknownBytesText(unknown));
    }
    m_report.over = true;
    m_tick.cancel();
    m_pollers.clear();
    m_procedure.reset();
    m_clients.reset();
    m_services.clear();
    m_shared.reset();
    m_proxies.reset();
    m_recorder.stopChecking();
    m_processes.reset();
}

RunReport SystemRun::report() const
{
    auto report = m_report;
    report.lines = m_script.lines();
    report.remarks = m_script.remarks();
    for (std::uint32_t i = 0; i < report.members.size(); ++i) {
        report.members[i].life = m_recorder.lifeOf(NodeId(i + 1));
    }
    if (m_clients) {
        report.requests = m_clients->counts();
        report.traffic = m_proxies->traffic();
    }
    return report;
}

Result<void> SystemRun::perform(const scenario::parser::Statement& statement)
{
    if (isOver() || m_stops) {
        return fail("the cluster has ended");
    }
    if (std::holds_alternative<scenario::parser::Stop>(statement)) {
        m_script.skipRemainingLines();
        m_stops = true;
        return {};
    }
    if (!m_report.began) {
        return fail("the cluster is not ready yet");
    }
    const auto& act = std::get<scenario::parser::Act>(statement);
    const auto state = m_queried->at(m_recorder.last());
    const analysis::query::RecordedCluster nodes(state);
    const auto action = actionOf(act, *m_plan, &nodes);
    if (!action) {
        return action.error();
    }
    return applyAction(*action,
                       std::holds_alternative<scenario::parser::Load>(act) ? toText(act) : "");
}

/// Applies and records an action. `line` is its scenario text; if empty, the text is generated.
Result<void> SystemRun::applyAction(const sim::Action& action, std::string line)
{
    if (isOver()) {
        return fail("the cluster has ended");
    }
    if (auto why = m_activeFaults.whyNot(action, [this](const sim::Action& part) {
            return support::hosting::whyInvalidInNodeState(
                part, [this](NodeId id) { return about().nameOf(id); },
                [this](NodeId id) { return m_recorder.lifeOf(id); });
        })) {
        return fail(std::move(*why));
    }
    if (const auto* remove = std::get_if<sim::RemoveRule>(&action);
        remove != nullptr && !m_network.findRule(remove->rule)) {
        return fail("there is no rule '" + remove->rule + "'");
    }
    if (line.empty()) {
        line = sim::toLine(action, about().names(), {});
    }
    m_report.acts.push_back({m_loop.now() - m_begin, line});
    const auto act = m_recorder.addText(Kind::Act, {}, {}, std::move(line));
    for (const auto& part : m_activeFaults.apply(action, act, m_loop.now())) {
        std::visit(ActionApplier{*this, act}, part);
    }
    return {};
}

/// Stores the state of the links and rules, which takes effect at the next event.
void SystemRun::logNetwork()
{
    const std::string words =
        m_plan->system->traits().cuts == CutBehaviour::Lose ? "loses messages" : "holds bytes back";
    auto links = m_network.links();
    for (auto& link : links) {
        if (link.cut) {
            link.model = link.model.empty() ? words : words + ", " + link.model;
        }
    }
    m_recorder.log()->recordNetwork(EventId(m_recorder.last().value + 1), links,
                                    support::hosting::ruleLinesOf(m_network, about().names()));
}

bool SystemRun::knowsWritesUpTo(Instant time) const
{
    return isOver() || std::ranges::none_of(about().members, [&](const node::Member& member) {
               return m_recorder.mayHideWrites(member.id)
                   && m_pollers[member.id.value - 1].asked < time;
           });
}

/// Returns the verdict on the history, or nullopt while it is pending. The check runs on another
/// thread, because it must not block the proxies.
std::optional<analysis::checkers::Verdict> SystemRun::checkHistory(EventId last)
{
    if (!m_checker) {
        if (last && !knowsWritesUpTo((*m_recorder.trace())[last].at)) {
            return std::nullopt;
        }
        m_checker = std::make_unique<session::LinearizabilityChecker>();
        m_checker->setTrace(m_recorder.trace(),
                            std::max(last, m_recorder.lastOutsideWrite()).value);
    }
    if (!m_checker->isUpToDate()) {
        return std::nullopt;
    }
    m_report.history = std::exchange(m_checker, {})->latestResult();
    return m_report.history->verdict;
}

bool SystemRun::Script::isViolated(const scenario::parser::PlannedLine& line)
{
    const auto& recorded = m_run.m_recorded;
    if (line.invariant) {
        return recorded[*line.invariant] == VerdictStatus::Violated;
    }
    // The scenario has ended, so this check may delay the proxies.
    return std::ranges::contains(recorded, VerdictStatus::Violated)
        || session::linearizabilityOf(m_run.m_recorder.trace(), m_run.m_recorder.last())
               .verdict.isViolated();
}

std::string unknownBytesText(std::uint64_t bytes)
{
    return fmt::format("{} bytes were not understood, and have passed unchanged", bytes);
}

RunReport runToEnd(const PlanPtr& plan, const std::function<bool()>& stopped)
{
    constexpr std::chrono::milliseconds moment(20);
    SystemRun run(plan);
    run.start();
    while (!run.isOver() && !stopped() && !run.scriptIsOver()) {
        run.runOnce(moment);
    }
    run.stopFaultsAndLoad();
    while (!run.isOver() && !stopped() && run.hasOpenRequests()) {
        run.runOnce(moment);
    }
    for (const auto end = run.loop().now(); !stopped() && !run.knowsWritesUpTo(end);) {
        run.runOnce(moment);
    }
    run.stop(stopped() ? "the run was stopped early" : "");
    const EventId last(run.states()->trace()->size());
    while (!stopped() && !run.checkHistory(last)) {
        run.loop().runOnce(moment);
    }
    auto report = run.report();
    report.history = stopped() ? nullptr : report.history;
    if (report.history && report.history->verdict.isViolated()
        && !expectsAnomaly(plan->bound->scenario, *run.states()->trace(),
                           report.history->verdict.event)) {
        report.hasUnexpectedViolation = true;
    }
    return report;
}

} // namespace lightcone::real::systems

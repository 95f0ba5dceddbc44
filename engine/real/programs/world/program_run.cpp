#include "engine/real/programs/world/program_run.h"

#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/real/programs/challenges/targets.h"
#include "engine/real/programs/follow/explain.h"
#include "engine/sim/lines.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::programs {

namespace json = boost::json;
using trace::Kind;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t maxViolations = 100; ///< the trace records at most this many of each rule

} // namespace

ProgramRun::ProgramRun(const ProgramSettings& settings, const support::process::Watchdog& watchdog)
    : m_settings(settings)
    , m_dice(settings.seed)
    , m_journal(aboutOf(settings))
    , m_cluster(settings.program, settings.nodes, settings.workloadSettings.names, settings.network,
                m_dice.fork(1), settings.load.asMaelstrom, watchdog, m_journal,
                [this](NodeId client, NodeId from, const Message& message, EventId event) {
                    handleClientMessage(client, from, message, event);
                })
    , m_activeFaults({.members = m_cluster.nodes(),
                      .names = {[this](NodeId id) { return m_cluster.nameOf(id); },
                                [this](std::string_view name) { return m_cluster.find(name); }}})
    , m_clients(*settings.workload, settings.workloadSettings, settings.load, m_dice.fork(2),
                m_cluster, m_journal)
    , m_nemesis(settings, m_dice, m_cluster, m_journal,
                [this](const sim::Action& fault) { injectNemesisFault(fault); })
    , m_script(*this)
    , m_namedClients(m_clients.newest())
{
    // Register the error type in advance, so that queries can name it even if no error occurs.
    m_cluster.bodies().add({{"type", "error"}, {"code", 0}}, trace::Channel::Reply);
    if (auto checker = settings.challenge != nullptr
            ? checkerOf(*settings.challenge, settings.workload->name, m_cluster.nodes(),
                        settings.workloadSettings.names)
            : nullptr) {
        m_prober.emplace(std::move(checker), std::max(settings.settle, maelstromTimeout), m_clients,
                         m_cluster, m_journal);
    }
}

const std::shared_ptr<const trace::LoggedStates>& ProgramRun::states()
{
    if (m_states && m_describedVersion == m_cluster.version()) {
        return m_states;
    }
    auto about = aboutOf(m_settings);
    about.card.message = m_cluster.bodies().typesOf(trace::Channel::Message);
    about.card.request = m_cluster.bodies().typesOf(trace::Channel::Request);
    about.card.reply = m_cluster.bodies().typesOf(trace::Channel::Reply);
    about.card.state = m_cluster.states().shape();
    about.members = m_cluster.members();
    for (std::uint32_t client = 1; client <= m_namedClients; ++client) {
        about.clients.push_back(m_cluster.nameOf(clientId(client)));
    }
    m_journal.setAbout(std::move(about));
    m_describedVersion = m_cluster.version();
    m_states = std::make_shared<const trace::LoggedStates>(m_journal.trace(), m_cluster.log());
    return m_states;
}

Result<void> ProgramRun::applyInput(const RunInput& input)
{
    if (over()) {
        return fail("the run is over: step back to continue from an earlier event");
    }
    m_journal.setTime(input.at, input.played);
    switch (input.kind) {
    case RunInput::Kind::Start:
        m_cluster.start();
        for (const auto node : m_cluster.nodes()) {
            sendInit(node);
        }
        break;
    case RunInput::Kind::Arrival:
        m_cluster.deliverNext();
        break;
    case RunInput::Kind::Alarm:
        checkSetupTimeouts();
        m_nemesis.processDue();
        m_clients.processDue();
        break;
    case RunInput::Kind::Line:
        m_cluster.handleStdout(input.node, input.text);
        break;
    case RunInput::Kind::Note:
        m_cluster.handleStderr(input.node, input.text);
        break;
    case RunInput::Kind::Exit:
        m_cluster.handleExit(input.node, input.text);
        break;
    case RunInput::Kind::Act: {
        const auto statement = support::hosting::parseUserCommand(input.text);
        if (const auto done = statement ? perform(*statement) : statement.error(); !done) {
            return done.error();
        }
        break;
    }
    case RunInput::Kind::Remark:
        m_journal.addTextEvent(Kind::Note, input.node, input.about, input.text);
        break;
    case RunInput::Kind::Failure:
        m_cluster.fail(input.text, input.node ? m_cluster.stepOf(input.node) : EventId{});
        break;
    }
    if (m_clients.newest() > m_namedClients) {
        // Double the number of named clients, so that the trace is rarely renewed. Each renewal
        // makes its readers start over.
        m_namedClients = std::min(2 * m_clients.newest(), trace::maxPlannedClients);
        renewTrace();
    }
    if (!m_cluster.problem()) {
        advance();
    }
    if (m_cluster.problem() && !over()) {
        finish();
    }
    return {};
}

Instant ProgramRun::due() const
{
    auto due = std::min({m_clients.due(), m_nemesis.due(), m_script.due(),
                         m_prober ? m_prober->due() : Instant::max()});
    for (const auto& each : m_setupRequests) {
        due = std::min(due, each.second.deadline);
    }
    const bool ends = (m_phase == Phase::Settling && m_journal.activeTime() < m_phaseEnd)
        || (m_phase == Phase::Requesting && m_script.done());
    return ends ? std::min(due, m_phaseEnd) : due;
}

/// Sends `init` to a node. If the workload needs a topology, that follows after the response.
void ProgramRun::sendInit(NodeId node)
{
    json::array names;
    for (const auto each : m_cluster.nodes()) {
        names.emplace_back(m_cluster.nameOf(each));
    }
    send(node,
         {{"type", "init"}, {"node_id", m_cluster.nameOf(node)}, {"node_ids", std::move(names)}});
}

void ProgramRun::sendTopology(NodeId node)
{
    json::object topology;
    const auto all = neighboursOf(m_settings.topology, m_settings.nodes);
    for (std::size_t i = 0; i < all.size(); ++i) {
        json::array names;
        for (const auto neighbour : all[i]) {
            names.emplace_back(m_cluster.nameOf(m_cluster.nodes()[neighbour]));
        }
        topology[m_cluster.nameOf(m_cluster.nodes()[i])] = std::move(names);
    }
    send(node, {{"type", "topology"}, {"topology", std::move(topology)}});
}

void ProgramRun::send(NodeId node, json::object body)
{
    body["msg_id"] = ++m_sent;
    const std::string type(body["type"].as_string());
    const auto timeout = m_settings.load.asMaelstrom && type == "topology"
        ? maelstromTimeout
        : m_settings.startTimeout;
    m_setupRequests[node] = {m_sent, type, timeout, m_journal.activeTime() + timeout};
    m_cluster.sendFromClient(setupClient, node, std::move(body), {}, {});
}

void ProgramRun::handleClientMessage(NodeId client, NodeId from, const Message& message,
                                     EventId event)
{
    if (client != setupClient) {
        m_clients.handleMessage(client, message, event);
        return;
    }
    const auto greeting = m_setupRequests.find(from);
    if (greeting == m_setupRequests.end()) {
        return;
    }
    const auto expected = greeting->second.type + "_ok";
    if (const auto question = message.number("in_reply_to"); question != greeting->second.id) {
        if (message.type() == expected && question.value_or(0) == 0) {
            m_cluster.fail(whyNotResponse(message, greeting->second.id), event);
        }
        return;
    }
    m_setupRequests.erase(greeting);
    if (message.type() != expected) {
        m_cluster.fail(
            fmt::format("{} refused to start: {}", m_cluster.nameOf(from), quoteLine(message.line)),
            event);
    } else if (expected == "init_ok" && m_settings.workload->topology) {
        if (m_introduced) {
            sendTopology(from);
        } else if (m_setupRequests.empty()) {
            m_introduced = true;
            for (const auto node : m_cluster.nodes()) {
                sendTopology(node);
            }
        }
    } else {
        if (expected == "topology_ok") {
            m_cluster.schemas().checkResponse(message, {}, event);
        }
        m_cluster.admit(from);
    }
}

void ProgramRun::checkSetupTimeouts()
{
    for (auto& [node, greeting] : m_setupRequests) {
        if (greeting.deadline > m_journal.activeTime()) {
            continue;
        }
        if (m_cluster.lifeOf(node) != trace::Life::Up) {
            greeting.deadline = m_journal.activeTime() + greeting.timeout;
            continue;
        }
        m_cluster.fail(fmt::format("{} did not answer {} within {}: expected a line with "
                                   "in_reply_to, and a flush of stdout",
                                   m_cluster.nameOf(node), greeting.type, toText(greeting.timeout)),
                       m_cluster.stepOf(node));
    }
}

NodeId ProgramRun::receiverOf(const SendRequest& request) const
{
    const auto& nodes = m_cluster.nodes();
    const auto up = std::ranges::find(nodes, trace::Life::Up,
                                      [this](NodeId id) { return m_cluster.lifeOf(id); });
    return request.to ? request.to : up != nodes.end() ? *up : nodes.front();
}

std::optional<std::string> ProgramRun::whyNot(const ScenarioCommand& order) const
{
    if (const auto* action = std::get_if<sim::Action>(&order)) {
        return m_activeFaults.whyNot(
            *action, [this](const sim::Action& part) { return m_cluster.whyNot(part); });
    }
    if (m_phase != Phase::Requesting) {
        return m_phase == Phase::Starting ? "not all nodes have responded to init yet"
                                          : "the run is being checked";
    }
    const auto* request = std::get_if<SendRequest>(&order);
    if (request != nullptr && !m_clients.canSubmit(receiverOf(*request))) {
        return "all clients are busy";
    }
    return std::nullopt;
}

Result<void> ProgramRun::perform(const scenario::parser::Statement& statement)
{
    const auto known = states();
    const auto state = known->at(last());
    const analysis::query::RecordedCluster nodes(state);
    const auto order =
        scenarioCommandOf(statement, m_settings, known->trace()->about(), &nodes, m_fresh);
    if (!order) {
        return order.error();
    }
    if (const auto why = whyNot(*order)) {
        return fail(*why);
    }
    const auto act = m_journal.addTextEvent(Kind::Act, {}, {}, toText(statement));
    m_acts.push_back(
        {act, m_result.began ? m_journal.activeTime() - m_begin : Duration::zero(), statement});
    if (const auto* action = std::get_if<sim::Action>(&*order)) {
        injectFault(*action, act);
    } else if (const auto* request = std::get_if<SendRequest>(&*order)) {
        ++m_fresh;
        m_clients.submit(receiverOf(*request), request->body, act);
    } else if (const auto* load = std::get_if<SetRate>(&*order)) {
        m_clients.begin(load->rate);
    } else {
        stopRequests();
    }
    return {};
}

void ProgramRun::injectFault(const sim::Action& action, EventId act)
{
    for (const auto& part : m_activeFaults.apply(action, act, m_journal.activeTime())) {
        m_cluster.apply(part, act);
        if (const auto* restart = std::get_if<sim::Restart>(&part)) {
            sendInit(restart->node);
        }
        // Restart the setup timeout of a node that was paused while starting, as it could not
        // respond.
        if (const auto* resume = std::get_if<sim::Resume>(&part);
            resume != nullptr && m_setupRequests.contains(resume->node)) {
            auto& greeting = m_setupRequests.at(resume->node);
            greeting.deadline = m_journal.activeTime() + greeting.timeout;
        }
    }
}

/// Injects or repairs a fault that no scenario line requested, and records it as an Act event.
void ProgramRun::injectNemesisFault(const sim::Action& action)
{
    const describe::NodeNames names{[this](NodeId id) { return m_cluster.nameOf(id); }, {}};
    injectFault(action,
                m_journal.addTextEvent(Kind::Act, {}, {}, sim::toLine(action, names, {}), 0,
                                       trace::actOfNemesis));
}

/// Stops the requests and repairs all faults, so that the nodes can converge.
void ProgramRun::stopRequests()
{
    m_phase = Phase::Draining;
    m_script.skipRemainingLines();
    m_clients.stop();
    m_nemesis.end();
    const auto repair = [this](bool needed, const sim::Action& action) {
        if (needed) {
            injectNemesisFault(action);
        }
    };
    const auto& network = m_cluster.network();
    repair(network.hasCuts(), sim::HealAll{});
    repair(network.isChanged(), sim::ResetNetwork{});
    const auto rules = network.rules();
    repair(!rules.empty(), sim::ClearRules{});
    m_script.script().onRulesRemoved(rules, network);
    for (const auto node : m_cluster.nodes()) {
        repair(m_cluster.lifeOf(node) == trace::Life::Paused, sim::Resume{node});
        repair(m_cluster.lifeOf(node) == trace::Life::Crashed, sim::Restart{node});
    }
}

/// Runs the due scenario lines, and moves through the phases of the run as they become due.
void ProgramRun::advance()
{
    const auto now = m_journal.activeTime();
    if (m_phase == Phase::Starting && m_setupRequests.empty()) {
        m_phase = Phase::Requesting;
        m_result.began = true;
        m_begin = now;
        m_phaseEnd = now + m_settings.time;
        m_clients.begin(m_settings.load.rate);
        m_nemesis.begin();
        m_script.begin();
    }
    m_script.runDueLines();
    if (m_phase == Phase::Requesting && now >= m_phaseEnd && m_script.done()) {
        stopRequests();
    }
    if (m_phase == Phase::Draining && !m_clients.busy() && m_setupRequests.empty()) {
        m_phase = m_settings.workload->readsAtEnd ? Phase::Settling : Phase::Probing;
        m_phaseEnd = now + m_settings.settle;
    }
    if (m_phase == Phase::Settling && now >= m_phaseEnd
        && (!m_prober || !m_prober->checker().isolatesNodes() || m_prober->advance())) {
        m_phase = Phase::Reading;
        m_clients.startFinalReads();
    }
    if (m_phase == Phase::Reading && !m_clients.busy()) {
        m_phase = Phase::Probing;
    }
    if (m_phase == Phase::Probing && (!m_prober || m_prober->advance())) {
        finish();
    }
}

void ProgramRun::record(const Verdict& verdict)
{
    const auto& rules = m_journal.trace()->about().card.invariants;
    const auto rule = std::ranges::find(rules, verdict.rule, &node::InvariantCard::name);
    m_journal.recordVerdict(verdict, static_cast<std::size_t>(rule - rules.begin()));
}

/// Returns true if the rule that the line expects was violated. It is called after the final
/// checks. A finding that is only a remark also satisfies a line that names its rule.
bool ProgramRun::Script::isViolated(const scenario::parser::PlannedLine& line)
{
    const auto& name = std::get<scenario::parser::Expect>(line.line.statement).query.text;
    const auto& found = m_run.m_result.verdict;
    return name.empty() ? !found.violations.empty()
                        : std::ranges::count(found.violations, name, &Verdict::rule)
                + std::ranges::count(found.remarks, name, &Remark::rule)
            > 0;
}

void ProgramRun::computeMetrics()
{
    auto& figures = m_result.metrics;
    figures = m_clients.metrics();
    figures.lateness = m_cluster.lateness();
    trace::forEach(*m_journal.trace(), EventId(1), last(), [&](EventId, const trace::Event& event) {
        const bool between = !isClient(event.node) && !isClient(event.peer);
        figures.allMessages += event.kind == Kind::Send ? 1 : 0;
        figures.serverMessages += event.kind == Kind::Send && between ? 1 : 0;
        m_result.lost += event.kind == Kind::Drop && between ? 1 : 0;
    });
    m_result.messages = figures.serverMessages;
}

void ProgramRun::runChecks()
{
    auto& verdict = m_result.verdict;
    verdict = m_clients.verdict();
    m_result.metrics.stable = verdict.stable;
    if (const auto late = m_result.metrics.lateness; late > 10ms) {
        verdict.remarks.push_back({fmt::format("messages arrived {} late on average, because the "
                                               "machine was busy: the latencies are too high",
                                               trace::millisecondsText(late))});
    }
    for (const auto& remark : verdict.remarks) {
        m_journal.addTextEvent(Kind::Note, {}, remark.event, remark.text);
    }
    recordMetrics(m_result.metrics, m_journal);
    explainViolations(*states()->trace(), verdict.violations);
    const analysis::checkers::CheckedHistory checked{
        .workload = {}, .rules = m_clients.rules(), .verdict = verdict};
    for (const auto& each : checked.verdicts()) {
        if (each.status() == analysis::checkers::VerdictStatus::NotChecked) {
            record(each);
        }
    }
    std::map<std::string, std::size_t> recorded;
    for (const auto& violation : verdict.violations) {
        if (++recorded[violation.rule] <= maxViolations) {
            record(violation);
        }
    }
    m_script.finish();
    m_result.hasUnexpectedViolation =
        !std::ranges::all_of(verdict.violations, [this](const Verdict& each) {
            return m_script.script().expectsViolation(each.rule);
        });
}

/// Ends the programs, checks the run, and records the verdict.
void ProgramRun::finish()
{
    m_phase = Phase::Over;
    m_cluster.close();
    m_result.problem = m_cluster.problem().value_or("");
    m_result.counts = m_clients.counts();
    computeMetrics();
    recordChallenge(m_settings, m_journal);
    if (m_result.problem.empty()) {
        runChecks();
    } else {
        if (m_cluster.problemAt()) {
            record(Verdict::violated(m_result.problem, m_cluster.problemAt()).forRule(programRule));
        }
        const auto& rules = m_journal.trace()->about().card.invariants;
        for (std::size_t i = 0; i < rules.size(); ++i) {
            if (rules[i].name != programRule) {
                m_journal.recordVerdict(
                    Verdict::notChecked("the run ended before it could be judged"), i);
            }
        }
    }
    m_result.lines = m_script.lines();
    m_result.remarks = m_script.remarks();
    if (m_settings.challenge != nullptr) {
        recordTargets(*m_settings.challenge,
                      m_prober ? m_prober->checker().verdicts() : TargetVerdicts(), m_result,
                      m_journal);
    }
    m_namedClients = m_clients.newest();
    renewTrace();
    m_result.states = states();
    m_result.trace = m_journal.trace();
}

} // namespace lightcone::real::programs

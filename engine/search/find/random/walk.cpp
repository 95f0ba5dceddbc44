#include "engine/search/find/random/walk.h"

#include "engine/faults/actions/verbs.h"
#include "engine/node/loss.h"
#include "engine/scenario/parser/binding.h"
#include "engine/search/find/search.h"
#include "engine/session/replay/act_targets.h"
#include "engine/session/replay/node_mapping.h"
#include "engine/sim/lines.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace lightcone::search::find {
namespace {

using namespace std::chrono_literals;

std::optional<sim::Action> boundLoad(const scenario::parser::PlannedLine& line,
                                     const scenario::parser::Plan& plan)
{
    const auto& act = std::get<scenario::parser::Act>(line.line.statement);
    if (!std::holds_alternative<scenario::parser::Load>(act)) {
        return std::nullopt;
    }
    auto action = scenario::parser::actionOf(act, {&plan, nullptr});
    return action ? std::optional(std::move(*action)) : std::nullopt;
}

std::vector<scenario::parser::PlannedLine> loadsFor(const scenario::parser::Plan& plan)
{
    const auto mix = mixFor(plan);
    std::vector<scenario::parser::PlannedLine> loads;
    for (const auto* rate : {"50/s", "300/s"}) {
        if (auto load = readAct(plan, fmt::format("load rate={} keys=2 mix=\"{}\"", rate, mix))) {
            loads.push_back(std::move(*load));
        }
    }
    return loads;
}

std::string lineOf(const sim::Action& action, const scenario::parser::Plan& plan)
{
    return sim::toLine(action, plan.about.names(), plan.protocol->card().timers);
}

/// Returns the scenario's acts with their times under another seed. Returns nullopt if that run
/// does not perform the same acts before the end of the search.
std::optional<ScenarioActs> pastWith(const scenario::parser::PlanPtr& seeded,
                                     const SearchContext& context)
{
    const bool waits =
        std::ranges::any_of(seeded->lines, [](const scenario::parser::PlannedLine& line) {
            return std::holds_alternative<scenario::parser::Until>(line.line.statement);
        });
    if (!waits || !seeded->interventions.empty() || context.past.acts.empty()
        || seeded->settings.seed == context.plan->settings.seed) {
        return context.past;
    }
    auto past = recordActs(seeded, {.until = context.end});
    const bool same = past
        && std::ranges::equal(past->acts, context.past.acts, {}, &TimedAct::text, &TimedAct::text)
        && past->acts.back().at <= context.end;
    return same ? std::optional(std::move(*past)) : std::nullopt;
}

/// Returns true for the anomalies that are checked on the history of client operations. No
/// invariant detects them.
bool needsTrace(Anomaly anomaly)
{
    return anomaly == Anomaly::NotLinearizable || anomaly == Anomaly::ErasedWrite;
}

bool savesADisk(const scenario::parser::PlannedLine& line)
{
    const auto* act = actOfKind<faults::actions::SetDisk>(line.line);
    return act != nullptr && act->state == faults::actions::DiskState::Saved;
}

} // namespace

Result<SearchContext> contextOf(const scenario::parser::PlanPtr& plan, const SearchGoal& goal)
{
    auto past = recordActs(plan, {.findsMovingFaults = true});
    if (!past) {
        return past.error();
    }
    auto requests = RequestGenerator::make(plan, goal.requests);
    if (!requests) {
        return requests.error();
    }
    if (goal.question.empty() && goal.within != Duration::zero()) {
        return fail("expected a query that must hold after the repairs");
    }
    if (goal.anyNetwork && goal.strategy != Strategy::All) {
        return fail("an unbounded network requires the exhaustive search");
    }
    if (goal.anomaly != Anomaly::None && !goal.question.empty()) {
        return fail("expected either a query or an anomaly to search for");
    }
    if (const auto judgeable = requireCheckable(goal.anomaly, *plan); !judgeable) {
        return judgeable.error();
    }
    if (goal.anomaly == Anomaly::ErasedWrite && goal.budget.restored == 0
        && std::ranges::none_of(plan->lines, savesADisk)) {
        return fail("expected restored disks in the budget, or a scenario that saves a disk");
    }
    // Add no load if the user has limited the requests, because a load would exceed that limit.
    const bool mayLoad = !std::ranges::contains(goal.explicitBudgets, "requests");
    std::optional<analysis::query::Query> question;
    if (!goal.question.empty()) {
        auto read = analysis::query::Query::parse(
            goal.question,
            analysis::query::QueryContext::forRun(plan->about, analysis::query::Scope::Both));
        if (!read) {
            return read.error();
        }
        question = std::move(*read);
    }
    SearchContext context{plan,
                          std::move(*past),
                          {},
                          mayLoad ? loadsFor(*plan) : std::vector<scenario::parser::PlannedLine>(),
                          std::move(question),
                          ActPicker(std::move(*requests)),
                          StateHash(*plan),
                          goal.budget,
                          Instant(goal.from),
                          {}};
    for (const auto& act : context.past.acts) {
        auto line = readAct(*plan, act.text);
        if (!line) {
            return line.error();
        }
        context.scenarioLines.push_back(std::move(*line));
    }
    context.end = std::max(context.past.end, context.from) + goal.settle;
    context.within = goal.within;
    context.anomaly = goal.anomaly;
    context.repairs = goal.leavesFaults ? RepairPolicy::None
        : goal.budget.restarts == 0     ? RepairPolicy::AllButCrashes
                                        : RepairPolicy::All;
    return context;
}

SeedSetup::SeedSetup(const SearchContext& context, std::uint64_t seed)
{
    auto seeded = std::make_shared<scenario::parser::Plan>(*context.plan);
    seeded->settings.seed = seed;
    const auto past = pastWith(seeded, context);
    plan = past ? std::move(seeded) : context.plan;
    for (const auto& act : past ? past->acts : context.past.acts) {
        times.push_back(act.at);
    }
    for (const auto& line : context.scenarioLines) {
        own.push_back(boundLoad(line, *plan));
    }
    for (const auto& line : context.loads) {
        loads.push_back(boundLoad(line, *plan));
    }
}

RunSnapshot::RunSnapshot(const SearchContext& context, std::shared_ptr<const SeedSetup> begin)
    : origin(std::move(begin))
    , world(*origin->plan->protocol, origin->plan->setup, origin->plan->settings)
    , remainingBudget(context.budget)
    , paused(origin->plan->setup->members.size(), false)
    , scenarioFaults(world.activeFaults().ledger())
{
    if (!context.question && !needsTrace(context.anomaly)) {
        monitor =
            analysis::checkers::InvariantMonitor(*origin->plan->protocol, origin->plan->setup);
    }
}

std::vector<TimedAct> RunSnapshot::lines() const
{
    std::vector<TimedAct> lines;
    for (const auto& act : acts) {
        const auto* text = std::get_if<std::string>(&act.what);
        lines.push_back(
            {act.at,
             text != nullptr ? *text : lineOf(std::get<sim::Action>(act.what), *origin->plan)});
    }
    return lines;
}

RandomWalk::RandomWalk(const SearchContext& context, RunSnapshot start, Dice dice,
                       const std::unordered_set<std::uint64_t>& known)
    : m_context(context)
    , m_state(std::move(start))
    , m_dice(dice)
    , m_known(known)
{
    if (context.question && context.question->usesEvents()) {
        m_trace = std::make_shared<trace::Trace>(context.plan->about);
        m_filter.emplace(*context.question, m_trace);
    } else if (needsTrace(context.anomaly)) {
        m_trace = std::make_shared<trace::Trace>(context.plan->about);
    }
}

WalkResult RandomWalk::run(Kind kind)
{
    const auto first = m_state.world.last();
    const auto swarm = m_context.picker.randomProfile(m_dice);
    if (kind == Kind::Random && m_state.acts.empty() && m_context.from == Instant{}
        && m_dice.chance(0.25)) {
        beginLoad();
    }
    if (kind != Kind::Undisturbed) {
        m_nextAct = std::max(m_context.from, nextActTime(swarm.gap));
    }
    if (kind == Kind::HoldsElection) {
        m_election.emplace(*m_context.plan, m_context.picker.requests());
    } else if (kind == Kind::LosesVote) {
        m_lostVote.emplace(*m_context.plan, m_context.picker.requests());
    } else if (kind == Kind::RollsBack) {
        m_rollback.emplace(m_state.world, m_context.picker.requests(), m_state.remainingBudget,
                           m_nextAct, std::max(m_nextAct, m_context.end), m_dice);
    } else if (kind == Kind::Random && swarm.usesTrigger) {
        m_trigger.emplace(m_context.plan->protocol->card(), m_dice);
    }
    bool found = checkLastStep();
    const auto& own = m_state.origin->times;
    while (!found && m_state.world.instant() < m_context.end && m_result.steps < maxStepsPerRun) {
        const auto ownAt = m_state.next < own.size() ? own[m_state.next] : Instant::max();
        if (passTime(std::min(ownAt, m_context.end))) {
            break;
        }
        const auto now = m_state.world.instant();
        if (ownAt <= now) {
            found = performScenarioAct();
        } else if (m_nextAct <= now && now < m_context.end) {
            found = m_election ? followTactic(m_election, swarm)
                : m_lostVote   ? followTactic(m_lostVote, swarm)
                : m_rollback   ? followTactic(m_rollback, swarm)
                               : performRandomAct(swarm);
        }
    }
    // If the search has no settling time, the scenario's last acts are due exactly at the end of
    // the run.
    while (!found && !m_result.violation && m_state.next < own.size()
           && own[m_state.next] <= m_state.world.instant()) {
        found = performScenarioAct();
    }
    if (m_context.within != Duration::zero() && m_result.steps < maxStepsPerRun) {
        awaitRecovery();
    }
    if (m_context.anomaly != Anomaly::None && !m_result.violation) {
        detectAnomaly();
    }
    m_result.events = m_state.world.last().value - first.value;
    return finish();
}

std::optional<WalkResult> RandomWalk::runUntil(Instant until)
{
    const auto& own = m_context.past.acts;
    bool found = checkLastStep();
    while (!found && m_state.world.instant() < until) {
        const auto next = m_state.next < own.size() ? std::min(own[m_state.next].at, until) : until;
        m_result.steps = 0; // the scenario has already run once, so it needs no step limit
        found = passTime(next)
            || (m_result.steps < maxStepsPerRun && next < until && performScenarioAct());
    }
    return found ? std::optional(finish()) : std::nullopt;
}

std::vector<std::pair<TimedAct, sim::Action>> RandomWalk::remainingActs()
{
    std::vector<std::pair<TimedAct, sim::Action>> acts;
    m_state.monitor = {};
    for (; m_state.next < m_context.past.acts.size(); ++m_state.next) {
        const TimedAct act{m_context.past.acts[m_state.next].at, scenarioText(m_state.next)};
        m_state.world.advanceTo(act.at - 1ns, nullptr);
        m_state.world.waitUntil(act.at);
        if (const auto action = scenarioAction(m_state.next)) {
            acts.emplace_back(act, *action);
            perform(*action, act.text);
        }
    }
    return acts;
}

WalkResult RandomWalk::finish()
{
    m_result.seed = m_state.origin->plan->settings.seed;
    if (m_result.violation) {
        m_result.acts = m_state.lines();
    }
    return std::move(m_result);
}

bool RandomWalk::performRandomAct(const SwarmProfile& swarm)
{
    const auto& picker = m_context.picker;
    m_nextAct = nextActTime(swarm.gap);
    std::optional<sim::Action> action;
    if (m_target && m_dice.chance(swarm.aimedRequest)) {
        // Send a request to the target first, so that the fault hits while the node handles the
        // request.
        action = picker.requestTo(m_target, m_state.world, swarm, m_state.remainingBudget, m_dice);
        m_nextAct = m_dice.chance(0.5) ? m_state.world.instant() : nextActTime(10ms);
    } else if (m_target) {
        action = ActPicker::faultAt(std::exchange(m_target, {}), m_state.world, swarm,
                                    m_state.remainingBudget, m_dice);
    }
    for (int tries = 0; !action && tries < 4; ++tries) {
        action =
            picker.pick(m_state.world, m_state.traffic, swarm, m_state.remainingBudget, m_dice);
    }
    if (!action) {
        m_nextAct = m_target ? m_nextAct : nextActTime(3 * swarm.gap);
        return false;
    }
    if (perform(*action)) {
        return true;
    }
    recordStateHash();
    return false;
}

template <class Tactic>
bool RandomWalk::followTactic(std::optional<Tactic>& tactic, const SwarmProfile& swarm)
{
    const auto move = tactic->next(m_state.world, m_state.remainingBudget, m_dice);
    m_nextAct = std::chrono::ceil<std::chrono::milliseconds>(m_state.world.instant() + move.pause);
    if (tactic->isOver()) {
        tactic.reset();
        m_nextAct += nextActTime(swarm.gap) - m_state.world.instant();
    }
    if (!move.action) {
        return false;
    }
    if (move.text.empty() ? perform(*move.action) : perform(*move.action, move.text)) {
        return true;
    }
    recordStateHash();
    return false;
}

/// Repairs the faults and waits for recovery. The run is a finding if the query does not hold
/// before the deadline.
void RandomWalk::awaitRecovery()
{
    m_trigger.reset();
    m_election.reset();
    m_nextAct = Instant::max();
    for (const auto& repair : repairsFor(m_state.world, m_context.repairs)) {
        perform(scenario::parser::actionOf(repair, {m_context.plan.get()}).value());
        m_result.repaired = true;
    }
    m_repaired = true;
    const auto deadline = m_state.world.instant() + m_context.within;
    const bool recovers = evaluateQuery({}) || passTime(deadline + 1ns);
    if (!recovers && m_result.steps < maxStepsPerRun) {
        m_result.violation = Symptom{"expect eventually " + m_context.question->text() + " within "
                                         + toScenarioText(m_context.within),
                                     false,
                                     {},
                                     deadline,
                                     true,
                                     m_context.repairs};
    }
}

bool RandomWalk::perform(const sim::Action& action)
{
    if (m_trace) {
        return perform(action, lineOf(action, *m_context.plan));
    }
    if (!m_state.world.apply(action, {}, nullptr)) {
        return false;
    }
    m_state.acts.push_back({m_state.world.instant(), action});
    updatePausedNodes();
    return checkLastStep();
}

/// Returns a random time for the next act, rounded up to whole milliseconds for readability.
Instant RandomWalk::nextActTime(Duration gap)
{
    return std::chrono::ceil<std::chrono::milliseconds>(m_state.world.instant()
                                                        + m_dice.exponential(gap));
}

/// Executes all events that are due before both `until` and the next act. As in a scenario, an act
/// precedes the events of the same instant. Returns true if a step produces a finding.
bool RandomWalk::passTime(Instant until)
{
    for (auto due = m_state.world.nextDue(); due && *due < std::min(until, m_nextAct);
         due = m_state.world.nextDue()) {
        m_state.world.step(m_trace.get());
        if (checkLastStep()) {
            return true;
        }
        if (++m_result.steps >= maxStepsPerRun) {
            return false;
        }
    }
    m_state.world.waitUntil(std::min(until, m_nextAct));
    return false;
}

bool RandomWalk::performScenarioAct()
{
    const auto place = m_state.next++;
    const auto action = scenarioAction(place);
    if (!action) {
        return false;
    }
    const auto& all = m_state.world.activeFaults().ledger();
    const auto asWritten = [&] { return perform(*action, scenarioText(place)); };
    const auto& act =
        std::get<scenario::parser::Act>(m_context.scenarioLines[place].line.statement);
    if (roleOf(verbOf(act)) == faults::actions::VerbRole::EndsFault) {
        return m_state.scenarioFaults.repair(
            sim::toAct(*action, all.layout().names), all, asWritten,
            [this](const faults::actions::Act& repair) {
                return perform(scenario::parser::actionOf(repair, {m_context.plan.get()}).value());
            });
    }
    const auto before = m_state.world.last();
    const bool found = asWritten();
    m_state.scenarioFaults.recordStart(all, before);
    return found;
}

Result<sim::Action> RandomWalk::scenarioAction(std::size_t place)
{
    if (const auto& load = m_state.origin->own[place]) {
        return *load;
    }
    const auto moved = m_state.movedRepairs.find(place);
    const auto& act = moved != m_state.movedRepairs.end()
        ? moved->second
        : std::get<scenario::parser::Act>(m_context.scenarioLines[place].line.statement);
    if (const auto fault = m_context.past.movingFaults.find(place);
        fault != m_context.past.movingFaults.end()) {
        moveRepairsOf(act, fault->second);
    }
    return scenario::parser::actionOf(act, {m_context.plan.get(), &cluster({}), &m_state.world});
}

std::string RandomWalk::scenarioText(std::size_t place) const
{
    const auto moved = m_state.movedRepairs.find(place);
    return moved != m_state.movedRepairs.end() ? toText(moved->second)
                                               : m_context.past.acts[place].text;
}

/// Redirects the repairs of a scenario's fault to the nodes that the fault is about to hit.
void RandomWalk::moveRepairsOf(const faults::actions::Act& act, const MovingFault& fault)
{
    const auto hit =
        session::withNodeNames(act, {m_context.plan.get(), &cluster({}), &m_state.world});
    if (hit == fault.hit || session::selectsByState(hit, m_context.plan->about)) {
        return;
    }
    for (const auto index : fault.repairs) {
        const auto& repair =
            std::get<scenario::parser::Act>(m_context.scenarioLines[index].line.statement);
        m_state.movedRepairs[index] = session::withTargetsOfFault(repair, fault.hit, hit, repair);
    }
}

void RandomWalk::beginLoad()
{
    const auto& loads = m_state.origin->loads;
    if (loads.empty() || m_state.remainingBudget.requests == 0) {
        return;
    }
    const auto choice = m_dice.below(loads.size());
    if (loads[choice]) {
        perform(*loads[choice], m_context.loads[choice].text);
    }
}

/// Performs the act, or skips it if it is impossible now. Returns true if the act produces a
/// finding.
bool RandomWalk::perform(const sim::Action& action, const std::string& text)
{
    if (!m_state.world.apply(action, text, m_trace.get())) {
        return false;
    }
    m_state.acts.push_back({m_state.world.instant(), text});
    updatePausedNodes();
    return checkLastStep();
}

void RandomWalk::updatePausedNodes()
{
    const auto sights = m_state.world.sights();
    for (std::size_t i = 0; i < sights.size(); ++i) {
        m_state.paused[i] = m_state.world.lifeOf(sights[i].id) == trace::Life::Paused;
    }
}

void RandomWalk::detectAnomaly()
{
    const bool isLoss = m_context.anomaly == Anomaly::LostWrite;
    auto verdict = checkAnomaly(m_context.anomaly, m_state.world, m_state.monitor, m_trace);
    const auto whyUnknown = verdict.isVacuous() ? "" : verdict.text;
    if (verdict.isViolated()) {
        const auto line = isLoss                        ? expectsNoWriteLost
            : m_context.anomaly == Anomaly::ErasedWrite ? expectsNoWriteErased
                                                        : expectsLinearizable;
        m_result.violation =
            Symptom{std::string(line), false, std::move(verdict.text), m_state.world.instant()};
    } else if (m_context.anomaly != Anomaly::NotLinearizable) {
        m_result.problem = whyUnknown; // The reason is the same in every run.
    } else {
        m_result.isUnchecked = !whyUnknown.empty();
    }
}

/// Checks the invariants, or evaluates the query, on the newest step.
bool RandomWalk::checkLastStep()
{
    const auto seen = m_state.world.observation();
    const bool isNew = seen && seen->event > m_state.observed;
    if (isNew) {
        m_state.observed = seen->event;
        m_state.traffic.observe(*seen);
        if (m_trigger && m_trigger->fires(*seen, m_dice) && seen->at >= m_context.from) {
            m_target = seen->node;
            m_nextAct = std::chrono::ceil<std::chrono::milliseconds>(seen->at + 1ns);
        }
        if (m_election && m_election->awaits(*seen)) {
            m_nextAct = std::chrono::ceil<std::chrono::milliseconds>(seen->at + 1ns);
        }
    }
    if (m_context.question) {
        return evaluateQuery(isNew ? seen->node : NodeId{});
    }
    if (!isNew) {
        return false;
    }
    auto broken = m_state.monitor.observe(*seen);
    if (m_context.anomaly == Anomaly::LostWrite) {
        std::erase_if(broken, [&](std::size_t place) {
            return dynamic_cast<const node::LossWitness*>(m_state.monitor.invariants()[place].get())
                == nullptr;
        });
    }
    if (broken.empty()) {
        return false;
    }
    const auto verdict = m_state.monitor.checkAt(broken.front()).verdict;
    m_result.violation = Symptom{verdict.rule, true, verdict.text, m_state.world.instant()};
    return true;
}

bool RandomWalk::evaluateQuery(NodeId stepped)
{
    const auto& question = *m_context.question;
    bool holds = false;
    const bool awaited = m_context.within != Duration::zero();
    if (awaited && !m_repaired) {
        if (m_filter) {
            m_filter->skipTo(m_state.world.last(),
                             question.usesStates() ? &cluster(stepped) : nullptr);
        }
        return false;
    }
    if (question.usesEvents()) {
        const auto* states = question.usesStates() ? &cluster(stepped) : nullptr;
        while (!holds && m_filter->processedCount() < m_state.world.last().value) {
            holds = m_filter->matchNext(states);
        }
        m_result.problem = m_filter->problem() ? m_filter->problem()->message : std::string{};
    } else {
        const auto answer = question.evaluateOn(cluster(stepped));
        holds = answer && *answer;
        m_result.problem = answer ? std::string{} : answer.error().message;
    }
    if (holds && !awaited) {
        m_result.violation =
            Symptom{"expect never " + question.text(), false, {}, m_state.world.instant()};
    }
    return holds || !m_result.problem.empty();
}

const analysis::query::ClusterView& RandomWalk::cluster(NodeId stepped)
{
    m_cluster.update(m_state.world.sights(), {m_state.paused.data(), m_state.paused.size()},
                     m_state.world.instant(), stepped);
    return m_cluster;
}

void RandomWalk::recordStateHash()
{
    const auto hash = m_context.hash(m_state.world);
    if (m_known.contains(hash)
        || std::ranges::find(m_result.states, hash) != m_result.states.end()) {
        return;
    }
    m_result.states.push_back(hash);
    // Runs that need their whole trace always begin at the start.
    if (!m_trace && m_dice.below(m_result.states.size()) == 0) {
        m_result.snapshot = std::make_shared<const RunSnapshot>(m_state);
    }
}

} // namespace lightcone::search::find

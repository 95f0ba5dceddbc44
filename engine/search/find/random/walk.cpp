#include "engine/search/find/random/walk.h"

#include "engine/node/loss.h"
#include "engine/scenario/parser/binding.h"
#include "engine/search/find/search.h"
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

/// The scenario's acts with another seed; nothing if it does not do the same acts in time.
std::optional<Past> pastWith(const scenario::parser::PlanPtr& seeded, const SearchContext& context)
{
    const bool waits =
        std::ranges::any_of(seeded->lines, [](const scenario::parser::PlannedLine& line) {
            return std::holds_alternative<scenario::parser::Until>(line.line.statement);
        });
    if (!waits || !seeded->interventions.empty() || context.past.acts.empty()
        || seeded->settings.seed == context.plan->settings.seed) {
        return context.past;
    }
    auto past = pastOf(seeded, {.until = context.end});
    const bool same = past
        && std::ranges::equal(past->acts, context.past.acts, {}, &TimedAct::text, &TimedAct::text)
        && past->acts.back().at <= context.end;
    return same ? std::optional(std::move(*past)) : std::nullopt;
}

/// These are judged by the history, and no invariant counts for them.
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

Result<SearchContext> contextOf(const scenario::parser::PlanPtr& plan, const Search& goal)
{
    auto past = pastOf(plan);
    if (!past) {
        return past.error();
    }
    auto requests = Requests::make(plan, goal.requests);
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
    if (const auto judgeable = checkJudgeable(goal.anomaly, *plan); !judgeable) {
        return judgeable.error();
    }
    if (goal.anomaly == Anomaly::ErasedWrite && goal.budget.restored == 0
        && std::ranges::none_of(plan->lines, savesADisk)) {
        return fail("expected restored disks in the budget, or a scenario that saves a disk");
    }
    // A load has more requests than a person who limits them has allowed.
    const bool mayLoad = std::ranges::count(goal.chosen, "requests") == 0;
    std::optional<analysis::query::Query> question;
    if (!goal.question.empty()) {
        auto read = analysis::query::Query::parse(
            goal.question, analysis::query::QueryContext::forRun(plan->about, analysis::query::Scope::Both));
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
                          Picker(std::move(*requests)),
                          StateHash(*plan),
                          goal.budget,
                          Instant(goal.from),
                          {}};
    for (const auto& act : context.past.acts) {
        auto line = readAct(*plan, act.text);
        if (!line) {
            return line.error();
        }
        context.own.push_back(std::move(*line));
    }
    context.end = std::max(context.past.end, context.from) + goal.settle;
    context.within = goal.within;
    context.anomaly = goal.anomaly;
    context.repairs = goal.leavesFaults ? Repairs::None
        : goal.budget.restarts == 0     ? Repairs::AllButCrashes
                                        : Repairs::All;
    return context;
}

Origin::Origin(const SearchContext& context, std::uint64_t seed)
{
    auto seeded = std::make_shared<scenario::parser::Plan>(*context.plan);
    seeded->settings.seed = seed;
    const auto past = pastWith(seeded, context);
    plan = past ? std::move(seeded) : context.plan;
    for (const auto& act : past ? past->acts : context.past.acts) {
        times.push_back(act.at);
    }
    for (const auto& line : context.own) {
        own.push_back(boundLoad(line, *plan));
    }
    for (const auto& line : context.loads) {
        loads.push_back(boundLoad(line, *plan));
    }
}

Moment::Moment(const SearchContext& context, std::shared_ptr<const Origin> begin)
    : origin(std::move(begin))
    , world(*origin->plan->protocol, origin->plan->setup, origin->plan->settings)
    , left(context.budget)
    , paused(origin->plan->setup->members.size(), false)
{
    if (!context.question && !needsTrace(context.anomaly)) {
        monitor = analysis::checkers::InvariantMonitor(*origin->plan->protocol, origin->plan->setup);
    }
}

std::vector<TimedAct> Moment::lines() const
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

Walk::Walk(const SearchContext& context, Moment start, Dice dice,
           const std::unordered_set<std::uint64_t>& known)
    : m_context(context)
    , m_at(std::move(start))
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

WalkResult Walk::run(Kind kind)
{
    const auto first = m_at.world.last();
    const auto swarm = m_context.picker.swarm(m_dice);
    if (kind == Kind::Random && m_at.acts.empty() && m_context.from == Instant{}
        && m_dice.chance(0.25)) {
        beginLoad();
    }
    if (kind != Kind::Undisturbed) {
        m_nextAct = std::max(m_context.from, later(swarm.gap));
    }
    if (kind == Kind::HoldsElection) {
        m_election.emplace(*m_context.plan, m_context.picker.requests());
    } else if (kind == Kind::LosesVote) {
        m_lostVote.emplace(*m_context.plan, m_context.picker.requests());
    } else if (kind == Kind::RollsBack) {
        m_rollback.emplace(m_at.world, m_context.picker.requests(), m_at.left, m_nextAct,
                           std::max(m_nextAct, m_context.end), m_dice);
    } else if (kind == Kind::Random && swarm.aims) {
        m_trigger.emplace(m_context.plan->protocol->card(), m_dice);
    }
    bool found = checkLastStep();
    const auto& own = m_at.origin->times;
    while (!found && m_at.world.instant() < m_context.end && m_result.steps < maxStepsPerRun) {
        const auto ownAt = m_at.next < own.size() ? own[m_at.next] : Instant::max();
        if (passTime(std::min(ownAt, m_context.end))) {
            break;
        }
        const auto now = m_at.world.instant();
        if (ownAt <= now) {
            found = performOwn();
        } else if (m_nextAct <= now && now < m_context.end) {
            found = m_election ? follow(m_election, swarm)
                : m_lostVote   ? follow(m_lostVote, swarm)
                : m_rollback   ? follow(m_rollback, swarm)
                               : act(swarm);
        }
    }
    // Without time to settle, the last acts are at the very end.
    while (!found && !m_result.violation && m_at.next < own.size()
           && own[m_at.next] <= m_at.world.instant()) {
        found = performOwn();
    }
    if (m_context.within != Duration::zero() && m_result.steps < maxStepsPerRun) {
        awaitRecovery();
    }
    if (m_context.anomaly != Anomaly::None && !m_result.violation) {
        detectAnomaly();
    }
    m_result.events = m_at.world.last().value - first.value;
    return finish();
}

std::optional<WalkResult> Walk::runUntil(Instant until)
{
    const auto& own = m_context.past.acts;
    bool found = checkLastStep();
    while (!found && m_at.world.instant() < until) {
        const auto next = m_at.next < own.size() ? std::min(own[m_at.next].at, until) : until;
        m_result.steps = 0; // the scenario has run before, so it needs no limit
        found = passTime(next) || (m_result.steps < maxStepsPerRun && next < until && performOwn());
    }
    return found ? std::optional(finish()) : std::nullopt;
}

std::vector<std::pair<TimedAct, sim::Action>> Walk::remainingActs()
{
    std::vector<std::pair<TimedAct, sim::Action>> acts;
    m_at.monitor = {};
    for (; m_at.next < m_context.past.acts.size(); ++m_at.next) {
        const auto& act = m_context.past.acts[m_at.next];
        m_at.world.advanceTo(act.at - 1ns, nullptr);
        m_at.world.waitUntil(act.at);
        if (const auto action = ownAction(m_at.next)) {
            acts.emplace_back(act, *action);
            perform(*action, act.text);
        }
    }
    return acts;
}

WalkResult Walk::finish()
{
    m_result.seed = m_at.origin->plan->settings.seed;
    if (m_result.violation) {
        m_result.acts = m_at.lines();
    }
    return std::move(m_result);
}

bool Walk::act(const Swarm& swarm)
{
    const auto& picker = m_context.picker;
    m_nextAct = later(swarm.gap);
    std::optional<sim::Action> action;
    if (m_target && m_dice.chance(swarm.aimedRequest)) {
        // The fault follows while the node works on this request.
        action = picker.requestTo(m_target, m_at.world, swarm, m_at.left, m_dice);
        m_nextAct = m_dice.chance(0.5) ? m_at.world.instant() : later(10ms);
    } else if (m_target) {
        action = Picker::faultAt(std::exchange(m_target, {}), m_at.world, swarm, m_at.left, m_dice);
    }
    for (int tries = 0; !action && tries < 4; ++tries) {
        action = picker.pick(m_at.world, m_at.traffic, swarm, m_at.left, m_dice);
    }
    if (!action) {
        m_nextAct = m_target ? m_nextAct : later(3 * swarm.gap);
        return false;
    }
    if (perform(*action)) {
        return true;
    }
    noteState();
    return false;
}

template <class Tactic>
bool Walk::follow(std::optional<Tactic>& tactic, const Swarm& swarm)
{
    const auto move = tactic->next(m_at.world, m_at.left, m_dice);
    m_nextAct = std::chrono::ceil<std::chrono::milliseconds>(m_at.world.instant() + move.pause);
    if (tactic->isOver()) {
        tactic.reset();
        m_nextAct += later(swarm.gap) - m_at.world.instant();
    }
    if (!move.action) {
        return false;
    }
    if (move.text.empty() ? perform(*move.action) : perform(*move.action, move.text)) {
        return true;
    }
    noteState();
    return false;
}

/// Makes the repairs. The run is a finding if the question does not hold in time.
void Walk::awaitRecovery()
{
    m_trigger.reset();
    m_election.reset();
    m_nextAct = Instant::max();
    for (const auto& repair : repairsFor(m_at.world, m_context.repairs)) {
        perform(repair);
        m_result.repaired = true;
    }
    m_repaired = true;
    const auto deadline = m_at.world.instant() + m_context.within;
    const bool recovers = ask({}) || passTime(deadline + 1ns);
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

bool Walk::perform(const sim::Action& action)
{
    if (m_trace) {
        return perform(action, lineOf(action, *m_context.plan));
    }
    if (!m_at.world.apply(action, {}, nullptr)) {
        return false;
    }
    m_at.acts.push_back({m_at.world.instant(), action});
    notePauses();
    return checkLastStep();
}

/// The time of the next act. Whole milliseconds are easy to read.
Instant Walk::later(Duration gap)
{
    return std::chrono::ceil<std::chrono::milliseconds>(m_at.world.instant()
                                                        + m_dice.exponential(gap));
}

/// Executes everything that is due before that instant and the next act. An act at that instant
/// precedes the events at that instant, as in a scenario.
bool Walk::passTime(Instant until)
{
    for (auto due = m_at.world.nextDue(); due && *due < std::min(until, m_nextAct);
         due = m_at.world.nextDue()) {
        m_at.world.step(m_trace.get());
        if (checkLastStep()) {
            return true;
        }
        if (++m_result.steps >= maxStepsPerRun) {
            return false;
        }
    }
    m_at.world.waitUntil(std::min(until, m_nextAct));
    return false;
}

bool Walk::performOwn()
{
    const auto place = m_at.next++;
    const auto action = ownAction(place);
    return action && perform(*action, m_context.past.acts[place].text);
}

Result<sim::Action> Walk::ownAction(std::size_t place)
{
    if (const auto& load = m_at.origin->own[place]) {
        return *load;
    }
    const auto& act = std::get<scenario::parser::Act>(m_context.own[place].line.statement);
    return scenario::parser::actionOf(act, {m_context.plan.get(), &cluster({}), &m_at.world});
}

void Walk::beginLoad()
{
    const auto& loads = m_at.origin->loads;
    if (loads.empty() || m_at.left.requests == 0) {
        return;
    }
    const auto choice = m_dice.below(loads.size());
    if (loads[choice]) {
        perform(*loads[choice], m_context.loads[choice].text);
    }
}

/// An act that is impossible now is left out.
bool Walk::perform(const sim::Action& action, const std::string& text)
{
    if (!m_at.world.apply(action, text, m_trace.get())) {
        return false;
    }
    m_at.acts.push_back({m_at.world.instant(), text});
    notePauses();
    return checkLastStep();
}

void Walk::notePauses()
{
    const auto sights = m_at.world.sights();
    for (std::size_t i = 0; i < sights.size(); ++i) {
        m_at.paused[i] = m_at.world.lifeOf(sights[i].id) == trace::Life::Paused;
    }
}

void Walk::detectAnomaly()
{
    const bool isLoss = m_context.anomaly == Anomaly::LostWrite;
    auto verdict = checkAnomaly(m_context.anomaly, m_at.world, m_at.monitor, m_trace);
    const auto whyUnknown = verdict.isVacuous() ? "" : verdict.text;
    if (verdict.isViolated()) {
        const auto line = isLoss                        ? expectsNoWriteLost
            : m_context.anomaly == Anomaly::ErasedWrite ? expectsNoWriteErased
                                                        : expectsLinearizable;
        m_result.violation =
            Symptom{std::string(line), false, std::move(verdict.text), m_at.world.instant()};
    } else if (m_context.anomaly != Anomaly::NotLinearizable) {
        m_result.problem = whyUnknown; // It is the same in each run.
    } else {
        m_result.isUnchecked = !whyUnknown.empty();
    }
}

/// Checks the invariants, or evaluates the query, on the newest step.
bool Walk::checkLastStep()
{
    const auto seen = m_at.world.observation();
    const bool isNew = seen && seen->event > m_at.observed;
    if (isNew) {
        m_at.observed = seen->event;
        m_at.traffic.observe(*seen);
        if (m_trigger && m_trigger->fires(*seen, m_dice) && seen->at >= m_context.from) {
            m_target = seen->node;
            m_nextAct = std::chrono::ceil<std::chrono::milliseconds>(seen->at + 1ns);
        }
        if (m_election && m_election->awaits(*seen)) {
            m_nextAct = std::chrono::ceil<std::chrono::milliseconds>(seen->at + 1ns);
        }
    }
    if (m_context.question) {
        return ask(isNew ? seen->node : NodeId{});
    }
    if (!isNew) {
        return false;
    }
    auto broken = m_at.monitor.observe(*seen);
    if (m_context.anomaly == Anomaly::LostWrite) {
        std::erase_if(broken, [&](std::size_t place) {
            return dynamic_cast<const node::LossWitness*>(m_at.monitor.invariants()[place].get())
                == nullptr;
        });
    }
    if (broken.empty()) {
        return false;
    }
    const auto verdict = m_at.monitor.checkAt(broken.front()).verdict;
    m_result.violation = Symptom{verdict.rule, true, verdict.text, m_at.world.instant()};
    return true;
}

bool Walk::ask(NodeId stepped)
{
    const auto& question = *m_context.question;
    bool holds = false;
    const bool awaited = m_context.within != Duration::zero();
    if (awaited && !m_repaired) {
        if (m_filter) {
            m_filter->skipTo(m_at.world.last(), question.usesStates() ? &cluster(stepped) : nullptr);
        }
        return false;
    }
    if (question.usesEvents()) {
        const auto* states = question.usesStates() ? &cluster(stepped) : nullptr;
        while (!holds && m_filter->processedCount() < m_at.world.last().value) {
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
            Symptom{"expect never " + question.text(), false, {}, m_at.world.instant()};
    }
    return holds || !m_result.problem.empty();
}

const analysis::query::ClusterView& Walk::cluster(NodeId stepped)
{
    m_cluster.update(m_at.world.sights(), {m_at.paused.data(), m_at.paused.size()},
                     m_at.world.instant(), stepped);
    return m_cluster;
}

void Walk::noteState()
{
    const auto hash = m_context.hash(m_at.world);
    if (m_known.contains(hash)
        || std::ranges::find(m_result.states, hash) != m_result.states.end()) {
        return;
    }
    m_result.states.push_back(hash);
    // Runs that need their whole trace always begin at the start.
    if (!m_trace && m_dice.below(m_result.states.size()) == 0) {
        m_result.kept = std::make_shared<const Moment>(m_at);
    }
}

} // namespace lightcone::search::find

#include "engine/session/replay/what_if.h"

#include "engine/scenario/parser/binding.h"
#include "engine/session/native/branching_session.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/sim/lines.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <type_traits>
#include <utility>

namespace lightcone::session {
namespace {

/// How many events the world has made by itself at an instant, up to `last`. This says whether an
/// act came before or after a step of the same instant.
std::uint64_t ownEventsAt(const trace::Trace& trace, EventId last, Instant at)
{
    using trace::Kind;
    std::uint64_t count = 0;
    for (auto id = last; id && trace[id].at == at; --id.value) {
        const auto& event = trace[id];
        const bool ofScript = event.kind == Kind::Act || event.kind == Kind::Say
            || event.kind == Kind::Ask || event.kind == Kind::Expect
            || (event.cause && trace[event.cause].kind == Kind::Act);
        count += ofScript ? 0 : 1;
    }
    return count;
}

bool changesNetwork(const faults::network::Network& network,
                    const faults::network::NetworkFault& fault)
{
    auto changed = network;
    changed.apply(fault);
    const auto same = [](const trace::LinkState& one, const trace::LinkState& other) {
        return one.from == other.from && one.to == other.to && one.cut == other.cut
            && one.model == other.model;
    };
    return changed.rules().size() != network.rules().size()
        || !std::ranges::equal(changed.links(), network.links(), same);
}

/// Whether an action that is possible would find its work done, like `heal` without a cut.
bool isIdleIn(const sim::Simulation& world, const sim::Action& action)
{
    return std::visit(
        [&]<class Action>(const Action& each) {
            if constexpr (std::is_constructible_v<faults::network::NetworkFault, Action>) {
                return !changesNetwork(world.network(), each);
            } else if constexpr (std::is_same_v<Action, sim::RegionAction>) {
                return std::ranges::all_of(
                    world.expandRegionAction(each),
                    [&](const sim::Action& part) { return isIdleIn(world, part); });
            } else if constexpr (std::is_same_v<Action, sim::SetCpu>) {
                return each.condition == faults::network::CpuCondition{}
                && world.cpuOf(each.node) == each.condition;
            } else if constexpr (std::is_same_v<Action, sim::SetDisk>) {
                return each.condition.kind == faults::network::DiskKind::Healthy
                    && world.diskOf(each.node).kind == faults::network::DiskKind::Healthy;
            } else {
                return false;
            }
        },
        action);
}

} // namespace

/// An act of the run as it was, with the nodes that its roles and queries selected then.
struct PastAct
{
    scenario::parser::Act act;
    sim::Action action;
    bool wasIdle = false;
    std::uint32_t rule = 0; ///< the id of the rule that it added or removed
    EventId event{};
};

namespace {

/// Reads the acts of a run in order. For that it repeats the run, from keyframe to keyframe.
class PastActReader
{
public:
    explicit PastActReader(const SimulationView& view)
        : m_view(view)
    {
    }

    Result<PastAct> read(EventId id)
    {
        m_run = m_view.replayTo(EventId(id.value - 1), std::move(m_run));
        const auto& world = m_run->simulation();
        const auto line = readAct(m_run->plan(), trace::textOf((*m_view.trace)[id]));
        if (!line) {
            return line.error();
        }
        const auto& act = std::get<scenario::parser::Act>(line->line.statement);
        const auto action =
            scenario::parser::actionOf(act, {&m_run->plan(), &m_run->cluster(), &world});
        if (!action) {
            return action.error();
        }
        return PastAct{withNames(act, *action), *action, isIdleIn(world, *action), ruleOf(*action),
                       id};
    }

private:
    [[nodiscard]] scenario::parser::Act withNames(scenario::parser::Act act,
                                                  const sim::Action& action) const
    {
        const auto& about = m_run->plan().about;
        if (auto* request = std::get_if<scenario::parser::Request>(&act)) {
            if (const auto to = std::get<sim::Request>(action).to) {
                request->to = scenario::parser::NodeReference{{about.nameOf(to)}};
            }
        } else if (!std::holds_alternative<scenario::parser::Load>(act)) {
            act = faults::actions::parseAct(toLine(action, about.names(), about.card.timers))
                      .value_or(act);
        }
        return act;
    }

    [[nodiscard]] std::uint32_t ruleOf(const sim::Action& action) const
    {
        const auto& network = m_run->simulation().network();
        if (const auto* add = std::get_if<sim::AddRule>(&action)) {
            auto changed = network;
            changed.apply(*add);
            return changed.rules().back().id;
        }
        const auto* remove = std::get_if<sim::RemoveRule>(&action);
        const auto index = remove != nullptr ? network.findRule(remove->rule) : std::nullopt;
        return index ? network.rules()[*index].id : 0;
    }

    const SimulationView& m_view;
    std::unique_ptr<ScenarioRunner> m_run;
};

/// Does the acts of a run again in a simulation that lacks some of them.
class ActReplayer
{
public:
    ActReplayer(const trace::Trace& past, TracedSimulation& simulation, std::uint64_t maxEvents)
        : m_past(past)
        , m_simulation(simulation)
        , m_maxEvents(maxEvents)
    {
    }

    void omit(const PastAct& past)
    {
        if (std::holds_alternative<sim::AddRule>(past.action)) {
            m_omittedRules.push_back(past.rule);
        }
    }

    /// Runs up to an instant, and within it as far as the past run had come by that event.
    Result<void> approach(Instant at, EventId reached, const Progress& progress)
    {
        if (auto done = simulateUntil(m_simulation, at - Duration(1), progress, m_maxEvents);
            !done) {
            return done;
        }
        const auto before = ownEventsAt(m_past, reached, at);
        while (m_simulation.nextAt() == at
               && ownEventsAt(*m_simulation.trace(), run().last(), at) < before) {
            m_simulation.advance();
        }
        m_simulation.waitUntil(std::max(at, run().now()));
        return {};
    }

    /// The error says why the act no longer applies; then nothing has changed.
    Result<void> perform(const PastAct& past)
    {
        const auto act = counterpartOf(past);
        auto line = act ? planLine(run().plan(), {.statement = *act}) : act.error();
        if (!line) {
            return line.error();
        }
        const auto action = scenario::parser::actionOf(
            *act, {&run().plan(), &run().cluster(), &run().simulation()});
        if (action && !past.wasIdle && isIdleIn(run().simulation(), *action)) {
            return fail("the action would have no effect");
        }
        return m_simulation.intervene(std::move(*line));
    }

private:
    [[nodiscard]] const ScenarioRunner& run() const { return m_simulation.run(); }

    /// Messages and rules have other numbers here.
    [[nodiscard]] Result<scenario::parser::Act> counterpartOf(const PastAct& past) const
    {
        auto act = past.act;
        if (auto* onMessage = std::get_if<scenario::parser::MessageAction>(&act)) {
            onMessage->message = messageLike(m_past[onMessage->message]);
            if (!onMessage->message) {
                return fail("no such message is in flight");
            }
        } else if (auto* remove = std::get_if<scenario::parser::RemoveRule>(&act);
                   remove != nullptr && past.rule != 0) {
            const auto& rules = run().simulation().network().rules();
            const auto earlier =
                std::ranges::lower_bound(m_omittedRules, past.rule) - m_omittedRules.begin();
            const auto id = past.rule - static_cast<std::uint32_t>(earlier);
            const auto rule =
                std::ranges::find(rules, id, &faults::network::Network::ActiveRule::id);
            if (std::ranges::binary_search(m_omittedRules, past.rule) || rule == rules.end()) {
                return fail("there is no such message rule");
            }
            remove->name =
                rule->name == remove->name ? rule->name : std::to_string(rule - rules.begin() + 1);
        }
        return act;
    }

    /// Finds the message under way that has the same ends and type, and left nearest in time.
    [[nodiscard]] EventId messageLike(const trace::Event& sent) const
    {
        EventId best;
        auto distance = Duration::max();
        for (const auto& flight : run().simulation().networkState().flights) {
            const auto& event = (*m_simulation.trace())[flight.message];
            if (signatureOf(event) == signatureOf(sent) && abs(event.at - sent.at) < distance) {
                best = flight.message;
                distance = abs(event.at - sent.at);
            }
        }
        return best;
    }

    const trace::Trace& m_past;
    TracedSimulation& m_simulation;
    std::uint64_t m_maxEvents;
    std::vector<std::uint32_t> m_omittedRules; ///< their ids in the past run, in order
};

bool isActOf(const trace::Trace& trace, std::uint64_t events, EventId id)
{
    return id && id.value <= events && trace[id].kind == trace::Kind::Act;
}

} // namespace

struct IntervalReplayer::ReplayInterval
{
    RunPrefix past;
    ResumableRun source;
    Instant until;
    std::vector<PastAct> acts{}; ///< never empty
};

Result<IntervalReplayer> IntervalReplayer::create(const RunPrefix& run, const ResumableRun& source,
                                                  EventId first, Instant until)
{
    if (!isActOf(run.trace(), run.last().value, first)) {
        return fail("event " + std::to_string(first.value) + " is not an action");
    }
    if (first <= source.prior.end) {
        return fail("this part of the run used real nodes, so it cannot be rerun");
    }
    ReplayInterval interval{run, source, std::max(until, run.trace()[first].at)};
    PastActReader acts(source.view);
    for (auto id = first; id <= run.last() && run.trace()[id].at <= interval.until; ++id.value) {
        if (run.trace()[id].kind == trace::Kind::Act) {
            auto past = acts.read(id);
            if (!past) {
                return past.error();
            }
            interval.acts.push_back(std::move(*past));
        }
    }
    IntervalReplayer reruns;
    reruns.m_interval = std::make_shared<const ReplayInterval>(std::move(interval));
    return reruns;
}

Result<WhatIfRun> IntervalReplayer::run(const Variant& variant, const Progress& progress) const
{
    const auto& past = m_interval->past;
    const auto& all = m_interval->acts;
    const auto until = m_interval->until;
    WhatIfRun whatIf{.fork = EventId(all.front().event.value - 1), .omitted = all.front().act};
    const auto simulation = m_interval->source.forkAt(whatIf.fork);
    simulation->skipRemainingLines();
    ActReplayer again(past.trace(), *simulation, variant.maxEvents);
    Progress betweenActs = progress;
    betweenActs.report = [&](double) {
        progress.report(static_cast<double>(simulation->run().now().time_since_epoch().count())
                        / static_cast<double>(until.time_since_epoch().count() + 1));
    };
    for (const auto& each : all) {
        const auto at = past.trace()[each.event].at;
        auto done = again.approach(at, EventId(each.event.value - 1), betweenActs);
        if (done && variant.seed != 0 && &each == &all.front()) {
            done =
                again.perform({faults::actions::Reseed{variant.seed}, sim::Reseed{variant.seed}});
        }
        if (!done) {
            return done.error();
        }
        // A later seed of the past run would give all variants the same chance again.
        if (std::ranges::count(variant.omitted, each.event) > 0
            || (variant.seed != 0 && std::holds_alternative<faults::actions::Reseed>(each.act))) {
            again.omit(each);
        } else if (done = again.perform(each); !done) {
            whatIf.skipped.push_back({each.event, at, toText(each.act), done.error().message});
        }
    }
    // The past run may have stopped between two steps of its last instant.
    const auto done = until >= past.end
        ? again.approach(until, past.last(), betweenActs)
        : simulateUntil(*simulation, until, betweenActs, variant.maxEvents);
    if (!done) {
        return done.error();
    }
    simulation->waitUntil(std::max(until, simulation->run().now()));
    whatIf.run = m_interval->source.resultOf(*simulation);
    return whatIf;
}

std::optional<WhatIfError> whyNoWhatIf(const Branch& branch, EventId act)
{
    if (!branch.trace || !isActOf(*branch.trace, branch.events, act)) {
        return WhatIfError::NoAct;
    }
    const auto source = ResumableRun::fromStates(branch.states.get());
    const bool isSimulated = source
        ? act > source->prior.end
        : branch.abilities.repeat && node::findProtocol(branch.trace->about().card.id) != nullptr;
    return isSimulated ? std::nullopt : std::optional(WhatIfError::NotSimulated);
}

Result<WhatIfRun> runWithout(const RunPrefix& run, EventId act, const Progress& progress)
{
    if (!isActOf(run.trace(), run.last().value, act)) {
        return fail("event " + std::to_string(act.value) + " is not an action");
    }
    const auto source = ResumableRun::fromRun(run, progress);
    const auto reruns =
        source ? IntervalReplayer::create(run, *source, act, run.end) : source.error();
    return reruns ? reruns->run({{act}}, progress) : reruns.error();
}

bool addWhatIfAsBranch(Session& session, const trace::TracePtr& parent, const WhatIfRun& whatIf,
                       const std::string& name)
{
    auto* branching = dynamic_cast<BranchingSession*>(&session);
    const auto source = ResumableRun::fromStates(whatIf.run.recording.states.get());
    if (branching == nullptr || !source) {
        return false;
    }
    const auto& run = *whatIf.run.recording.run;
    const auto inherited = std::ranges::count_if(*run.interventions(), [&](const auto& each) {
        return each.line.when->event < whatIf.fork;
    });
    auto simulation = std::make_unique<TracedSimulation>(
        source->view, std::make_unique<ScenarioRunner>(run), source->view.trace->about().origin);
    return branching->addFork(
        std::make_unique<SimulatedSource>(
            std::move(simulation),
            SimulatedSource::InheritedState{source->prior, static_cast<std::size_t>(inherited)}),
        parent, whatIf.fork, name);
}

} // namespace lightcone::session

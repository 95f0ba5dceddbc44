#include "engine/session/replay/what_if.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/session/native/branching_session.h"
#include "engine/session/replay/replayer.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/trace/index.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
namespace {

/// A replay that keeps its states, so that it can become a branch.
class ReplayedBranch final : public ReplayedRun
{
public:
    ReplayedBranch(TracedSimulation& simulation, std::uint64_t maxEvents)
        : m_simulation(simulation)
        , m_maxEvents(maxEvents)
    {
    }

    [[nodiscard]] const ScenarioRunner& run() const override { return m_simulation.run(); }
    [[nodiscard]] RunOutput output() const override { return m_simulation.output(); }
    Result<void> advance() override { return simulateStep(m_simulation, m_maxEvents); }
    void waitUntil(Instant at) override { m_simulation.waitUntil(at); }
    Result<void> intervene(scenario::parser::PlannedLine line) override
    {
        return m_simulation.intervene(std::move(line));
    }

private:
    TracedSimulation& m_simulation;
    std::uint64_t m_maxEvents;
};

/// Returns, in order, all acts of the fault that `act` belongs to, or only `act` if it belongs to
/// no fault. Leaves out the other acts up to the event `fixed`, because they cannot be omitted.
std::vector<EventId> actsOfWholeFault(const RunPrefix& run, EventId act, EventId fixed)
{
    const auto list = analysis::requests::RequestModel(run.trace(), run.last()).faults();
    std::vector<EventId> acts;
    if (const auto* fault = list->find(act)) {
        for (const auto& occurrence : fault->occurrences) {
            acts.push_back(occurrence.start);
            acts.insert(acts.end(), occurrence.joinedActs.begin(), occurrence.joinedActs.end());
        }
    }
    std::erase_if(acts, [&](EventId id) {
        return id == act || id <= fixed || run.trace()[id].kind != trace::Kind::Act;
    });
    acts.push_back(act);
    std::ranges::sort(acts);
    return acts;
}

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
    until = std::max(until, run.trace()[first].at);
    auto acts = readPastActs(source.view, EventId(first.value - 1),
                             std::min(trace::eventAt(run.trace(), until), run.last()),
                             PositionPolicy::WithoutActs);
    if (!acts || acts->empty() || acts->front().event != first) {
        return acts ? fail("event " + std::to_string(first.value) + " is not an action")
                    : acts.error();
    }
    ReplayInterval interval{run, source, until, std::move(*acts)};
    IntervalReplayer reruns;
    reruns.m_interval = std::make_shared<const ReplayInterval>(std::move(interval));
    return reruns;
}

Result<WhatIfRun> IntervalReplayer::run(const Variant& variant, const Progress& progress) const
{
    const auto& past = m_interval->past;
    const auto& all = m_interval->acts;
    const auto until = m_interval->until;
    WhatIfRun whatIf{.fork = EventId(all.front().event.value - 1), .omitted = all.front().pinned};
    const auto simulation = m_interval->source.forkAt(whatIf.fork);
    simulation->skipRemainingLines();
    ReplayOptions options{.seed = variant.seed,
                          .omitted = {variant.omitted.begin(), variant.omitted.end()},
                          .end = until};
    if (until >= past.end) {
        // The past run may have stopped between two steps of its last instant.
        options.endPosition =
            positionInInstant(past.trace(), past.last(), until, options.positions);
    }
    ReplayedBranch replay(*simulation, variant.maxEvents);
    auto skipped = replayActs(all, past.trace().about(), replay, options, progress);
    if (!skipped) {
        return skipped.error();
    }
    whatIf.skipped = std::move(*skipped);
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
    if (!source) {
        return source.error();
    }
    const auto omitted = actsOfWholeFault(run, act, source->prior.end);
    const auto reruns = IntervalReplayer::create(run, *source, omitted.front(), run.end);
    return reruns ? reruns->run({omitted}, progress) : reruns.error();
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

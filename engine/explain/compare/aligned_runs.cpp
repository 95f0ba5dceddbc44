#include "engine/explain/compare/aligned_runs.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/hash.h"

#include <algorithm>
#include <utility>

namespace lightcone::explain::compare {
namespace {

/// Two runs of real nodes never start at exactly the same instant. If one run starts later by more
/// than this tolerance, its oldest events were dropped.
constexpr Duration startTolerance = std::chrono::seconds(1);

/// Limits how far the shorter run is extended. Otherwise, simulating a load up to the end of a run
/// of one hour could take minutes.
constexpr std::uint64_t maxAddedEvents = 10'000'000;

/// Returns `run`, simulated further towards the end of `other`. The result may end earlier than
/// `other`, and is unchanged if the run cannot be resumed.
session::RunPrefix simulatedOn(const session::RunPrefix& run, const session::RunPrefix& other,
                               const Progress& progress)
{
    const auto source = session::ResumableRun::fromRun(run, progress);
    if (!source) {
        return run;
    }
    const auto simulation = source->forkAt(std::min(run.last(), EventId(source->view.events)));
    simulation->setInterventions(*source->view.interventions);
    const auto maximum = run.last().value + std::max(maxAddedEvents, other.last().value);
    if (session::simulateUntil(*simulation, other.end, progress, maximum)) {
        simulation->waitUntil(std::max(other.end, simulation->run().now()));
    }
    auto longer = source->resultOf(*simulation);
    // The other run may have stopped between two steps of its last instant. If the extended run
    // differs only by the remaining steps of that instant, cut those steps off.
    const bool onlyGoesFurther = longer.last() > other.last()
        && longer.trace()[EventId(other.last().value + 1)].at == other.end
        && !trace::firstDifference(longer.trace(), other.last(), other.trace(), other.last());
    return onlyGoesFurther ? longer.cutAfter(other.last(), other.end) : longer;
}

/// Returns true if the user has picked an event of the run, and at most one step follows the run's
/// last action.
bool endsWithChoice(const session::RunPrefix& run)
{
    const auto& trace = run.trace();
    auto id = run.last();
    for (int steps = 0; id && trace[id].kind != trace::Kind::Act; --id.value) {
        steps += trace::isStep(trace[id]) ? 1 : 0;
        if (steps > 1) {
            return false;
        }
    }
    for (; id; --id.value) {
        if (trace[id].kind == trace::Kind::Act
            && faults::actions::actOf(trace.about(), trace[id]).verb
                == faults::actions::Verb::Pick) {
            return true;
        }
    }
    return false;
}

void findFork(AlignedRuns& aligned)
{
    const auto& [left, right] = aligned.runs;
    if (!aligned.overlap || !aligned.sameProtocol()
        || !settingsThatDiffer(left.trace().about(), right.trace().about()).empty()) {
        return;
    }
    const auto first =
        trace::firstDifference(left.trace(), left.last(), right.trace(), right.last());
    if (!first) {
        return;
    }
    auto at = aligned.to;
    for (const auto& run : aligned.runs) {
        at = *first <= run.last() ? std::min(at, run.trace()[*first].at) : at;
    }
    if (first->value > 1 && at > left.begin()) {
        aligned.fork = EventId(first->value - 1);
        aligned.from = at;
    }
}

} // namespace

EventId AlignedRuns::lastEventBeforeRange(std::size_t side) const
{
    return fork ? fork : trace::eventAt(runs.at(side).trace(), from - Duration(1));
}

Result<AlignedRuns> alignRuns(session::RunPrefix left, session::RunPrefix right,
                              const Progress& progress)
{
    AlignedRuns aligned{.endedAt = {left.end, right.end}};
    auto [shorter, longer] = left.end < right.end ? std::tie(left, right) : std::tie(right, left);
    const bool haveTimes = trace::capabilitiesOf(left.trace().about()).seesTimes
        && trace::capabilitiesOf(right.trace().about()).seesTimes;
    if (haveTimes && shorter.end < longer.end) {
        shorter = simulatedOn(shorter, longer, progress);
    }
    if (progress.cancelled()) {
        return fail("cancelled");
    }
    const auto firstBegin = std::min(left.begin(), right.begin());
    const auto lastBegin = std::max(left.begin(), right.begin());
    aligned.overlap = haveTimes && shorter.end >= lastBegin;
    aligned.from =
        aligned.overlap && lastBegin - firstBegin > startTolerance ? lastBegin : firstBegin;
    aligned.to = aligned.overlap ? std::min(shorter.end, longer.end) : longer.end;
    for (auto* run : {&left, &right}) {
        if (run->end > aligned.to) {
            *run = run->cutAfter(trace::eventAt(run->trace(), aligned.to), aligned.to);
        }
    }
    aligned.runs = {std::move(left), std::move(right)};
    findFork(aligned);
    return aligned;
}

Result<AlignedRuns> alignUnlessStepped(session::RunPrefix left, session::RunPrefix right,
                                       const Progress& progress)
{
    if (!endsWithChoice(left) || !endsWithChoice(right)) {
        return alignRuns(std::move(left), std::move(right), progress);
    }
    AlignedRuns aligned{.endedAt = {left.end, right.end},
                        .from = std::min(left.begin(), right.begin()),
                        .to = std::max(left.end, right.end),
                        .areStepped = true};
    aligned.runs = {std::move(left), std::move(right)};
    findFork(aligned);
    return aligned;
}

std::vector<std::string> settingsThatDiffer(const trace::RunInfo& one, const trace::RunInfo& other)
{
    std::vector<std::string> names;
    const auto add = [&](const std::string& name) {
        if (!std::ranges::contains(names, name)) {
            names.push_back(name);
        }
    };
    if (one.seed != other.seed) {
        add("seed");
    }
    if (one.parameters.exists() && other.parameters.exists()) {
        const auto& fields = one.parameters.shape()->fields;
        for (std::size_t i = 0; i < fields.size(); ++i) {
            const auto* there = other.parameters.find(fields[i].name);
            if (there == nullptr || !(*there == one.parameters.children()[i])) {
                add(fields[i].name);
            }
        }
    }
    // Settings of the simulation, such as the latency, are stored only in the scenario's cluster
    // line.
    const auto left = scenario::parser::parseScenario(one.scenario);
    const auto right = scenario::parser::parseScenario(other.scenario);
    if (!left || !right) {
        return names;
    }
    for (const auto& [here, there] : {std::pair(&*left, &*right), std::pair(&*right, &*left)}) {
        for (const auto& setting : here->cluster.settings) {
            if (!std::ranges::contains(there->cluster.settings, setting)) {
                add(setting.key);
            }
        }
    }
    return names;
}

analysis::metrics::StateMetrics measureStates(const AlignedRuns& aligned, std::size_t side,
                                              const Progress& progress)
{
    const auto& run = aligned.runs.at(side);
    return run.recording.states
        ? analysis::metrics::stateMetricsOf(run.trace(), *run.recording.states, run.last(),
                                            aligned.lastEventBeforeRange(side), progress)
        : analysis::metrics::StateMetrics{};
}

} // namespace lightcone::explain::compare

/// Recreates a simulated branch for the Undo history, which does not keep the events of its runs.
#include "engine/session/sources/simulated/simulated_source.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {
namespace {

/// The inputs of a simulation, and how far it has run.
struct SimulationInputs
{
    scenario::parser::PlanPtr plan;
    Interventions interventions;
    std::vector<trace::Annotation> notes;
    EventId last;
    Instant now;
    std::size_t interventionsDone = 0;
    bool isOver = false;
};

Result<std::unique_ptr<TracedSimulation>> simulateInputs(const SimulationInputs& inputs,
                                                         const Progress& progress)
{
    constexpr std::uint64_t stepsBetweenReports = 4096;
    auto simulation = std::make_unique<TracedSimulation>(inputs.plan);
    simulation->setInterventions(*inputs.interventions);
    const auto& run = simulation->run();
    for (std::uint64_t steps = 1;; ++steps) {
        // Lines such as `run` end without an event, so the last event alone does not identify the
        // position in the run.
        const bool isBehind = run.last() < inputs.last
            || run.interventionsDone() < inputs.interventionsDone
            || simulation->nextAt().value_or(inputs.now) < inputs.now
            || (inputs.isOver && !run.isOver());
        const auto before = run.last();
        if (!isBehind || !simulation->advance()) {
            break;
        }
        if (isMemoryLow(before, run.last())) {
            return fail(fmt::format("out of memory after {} events", run.last().value));
        }
        if (steps % stepsBetweenReports == 0) {
            progress.report(static_cast<double>(before.value)
                            / static_cast<double>(std::max(inputs.last, run.last()).value + 1));
            if (progress.cancelled()) {
                return fail("cancelled");
            }
        }
    }
    if (run.now() < inputs.now) {
        simulation->waitUntil(inputs.now);
    }
    replaceNotes(*simulation->trace(), inputs.notes);
    return simulation;
}

} // namespace

Rerun SimulatedSource::rerun() const
{
    // Only a lesson can leave its script or have answers. An edit of a lesson creates a new branch,
    // so such a run never needs to be recreated for undo.
    if (abilities() != Abilities{} || run().scriptEnd() || !m_inherited.answers->empty()) {
        return {};
    }
    SimulationInputs inputs{run().planPtr(),
                            run().interventions(),
                            m_simulation->trace()->annotations().upTo(last()),
                            last(),
                            now(),
                            run().interventionsDone(),
                            isOver()};
    // The StateFinder is left out, because its cache holds traces.
    return [inputs = std::move(inputs),
            acts = m_inherited.acts](const Progress& progress) -> Result<SourcePtr> {
        auto simulation = simulateInputs(inputs, progress);
        if (!simulation) {
            return simulation.error();
        }
        return SourcePtr(std::make_unique<SimulatedSource>(std::move(*simulation),
                                                           InheritedState{.acts = acts}));
    };
}

} // namespace lightcone::session

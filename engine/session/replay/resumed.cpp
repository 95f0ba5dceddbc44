#include "engine/session/replay/resumed.h"

#include "engine/session/runner/simulation_states.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/session/sources/simulated/joined_states.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::session {

std::optional<Resumable> Resumable::behind(const trace::StateSource* states)
{
    PriorRun prior;
    if (const auto* joined = dynamic_cast<const JoinedStates*>(states)) {
        prior = {joined->before(), joined->end()};
        states = joined->after().get();
    }
    const auto* simulated = dynamic_cast<const SimulationStates*>(states);
    return simulated != nullptr ? std::optional(Resumable{simulated->view(), prior}) : std::nullopt;
}

Result<Resumable> Resumable::of(const RunSoFar& run, const Progress& progress)
{
    if (auto atHand = behind(run.recording.states.get())) {
        return std::move(*atHand);
    }
    if (run.recording.damage) {
        return fail(*run.recording.damage);
    }
    const auto repeated = repeatRecording(run.trace(), progress);
    if (!repeated) {
        return repeated.error();
    }
    return Resumable{(*repeated)->view()};
}

std::unique_ptr<Simulation> Resumable::forkAt(EventId event) const
{
    auto there = view.runAt(event);
    if (view.scriptEnd && there->last() >= view.scriptEnd->at) {
        there->leaveScript(*view.scriptEnd);
    }
    return std::make_unique<Simulation>(view, std::move(there), view.trace->about().origin);
}

RunSoFar Resumable::resultOf(const Simulation& simulation) const
{
    Recording recording{simulation.trace(), std::make_shared<SimulationStates>(simulation.view()),
                        std::make_shared<const Runner>(simulation.run())};
    if (prior.states) {
        recording.states =
            std::make_shared<JoinedStates>(prior.states, prior.end, recording.states);
    }
    return RunSoFar::of(std::move(recording));
}

Result<void> runThrough(Simulation& simulation, Instant end, const Progress& progress,
                        std::uint64_t maxEvents)
{
    constexpr std::uint64_t stepsBetweenReports = 1024;
    const auto& run = simulation.run();
    for (std::uint64_t steps = 0; simulation.nextAt().value_or(Instant::max()) <= end; ++steps) {
        if (steps % stepsBetweenReports == 0) {
            progress.report(static_cast<double>(run.now().time_since_epoch().count())
                            / static_cast<double>(end.time_since_epoch().count() + 1));
            if (progress.cancelled()) {
                return fail("cancelled");
            }
        }
        const auto before = run.last();
        simulation.advance();
        simulation.answered();
        if (run.last().value > maxEvents || fillsTheMemory(before, run.last())) {
            return fail(fmt::format("out of memory after {} events", run.last().value));
        }
    }
    return {};
}

} // namespace lightcone::session

#include "engine/session/replay/resumable_run.h"

#include "engine/session/runner/simulation_states.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/session/sources/simulated/joined_states.h"

#include <fmt/format.h>
#include <utility>

namespace lightcone::session {

std::optional<ResumableRun> ResumableRun::fromStates(const trace::StateSource* states)
{
    RecordedPrefix prior;
    if (const auto* joined = dynamic_cast<const JoinedStates*>(states)) {
        prior = {joined->before(), joined->end()};
        states = joined->after().get();
    }
    const auto* simulated = dynamic_cast<const SimulationStates*>(states);
    return simulated != nullptr ? std::optional(ResumableRun{simulated->view(), prior})
                                : std::nullopt;
}

Result<ResumableRun> ResumableRun::fromRun(const RunPrefix& run, const Progress& progress)
{
    if (auto atHand = fromStates(run.recording.states.get())) {
        return std::move(*atHand);
    }
    if (run.recording.damage) {
        return fail(*run.recording.damage);
    }
    const auto repeated = repeatRecording(run.trace(), progress);
    if (!repeated) {
        return repeated.error();
    }
    return ResumableRun{(*repeated)->view()};
}

std::unique_ptr<TracedSimulation> ResumableRun::forkAt(EventId event) const
{
    auto there = view.replayTo(event);
    if (view.scriptEnd && there->last() >= view.scriptEnd->at) {
        there->skipRemainingLines(*view.scriptEnd);
    }
    return std::make_unique<TracedSimulation>(view, std::move(there), view.trace->about().origin);
}

RunPrefix ResumableRun::resultOf(const TracedSimulation& simulation) const
{
    Recording recording{simulation.trace(), std::make_shared<SimulationStates>(simulation.view()),
                        std::make_shared<const ScenarioRunner>(simulation.run())};
    if (prior.states) {
        recording.states =
            std::make_shared<JoinedStates>(prior.states, prior.end, recording.states);
    }
    return RunPrefix::from(std::move(recording));
}

Result<void> simulateStep(TracedSimulation& simulation, std::uint64_t maxEvents)
{
    const auto& run = simulation.run();
    const auto before = run.last();
    simulation.advance();
    simulation.closeQuestion();
    if (run.last().value > maxEvents || isMemoryLow(before, run.last())) {
        return fail(fmt::format("out of memory after {} events", run.last().value));
    }
    return {};
}

Result<void> simulateUntil(TracedSimulation& simulation, Instant end, const Progress& progress,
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
        if (auto done = simulateStep(simulation, maxEvents); !done) {
            return done;
        }
    }
    return {};
}

} // namespace lightcone::session

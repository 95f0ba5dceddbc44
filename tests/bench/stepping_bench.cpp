#include "engine/render/causes/value_history.h"
#include "engine/session/runner/simulation_states.h"
#include "engine/session/stepping/choices.h"
#include "engine/session/stepping/step_summary.h"

#include <benchmark/benchmark.h>

/// How long manual stepping and "Why this value?" make a user wait.
namespace lightcone::session {
namespace {

/// Returns the end of a Raft run under load with at least this many events.
BranchPoint endOfRunWith(std::int64_t events)
{
    const auto scenario = scenario::parser::parseScenario(
        "cluster raft nodes=5 clients=4\nrequest campaign to n1\nload rate=100/s\n");
    TracedSimulation simulation(preparePlan(scenario.value()).value());
    while (simulation.run().last().value < static_cast<std::uint64_t>(events)
           && simulation.advance()) { }
    return {simulation.trace(), std::make_shared<SimulationStates>(simulation.view()),
            simulation.run().last(), simulation.run().now()};
}

void listAndPreview(benchmark::State& state)
{
    const auto point = endOfRunWith(state.range(0));
    for ([[maybe_unused]] const auto each : state) {
        const auto choices = choicesAt(point);
        const auto preview = previewOf(point, {choices.front().line}, Stepping::CompletesSyncs);
        auto summary = summaryOf(preview.value(), {});
        benchmark::DoNotOptimize(summary);
    }
}

void latestChange(benchmark::State& state, const render::ValueReference& reference)
{
    const auto point = endOfRunWith(20'000);
    for ([[maybe_unused]] const auto each : state) {
        render::ValueHistorySearch search(point.trace, point.states, reference, point.event);
        while (search.remaining() > 0 && search.searchEarlier().empty()) { }
    }
}

BENCHMARK(listAndPreview)->Arg(200)->Arg(20'000)->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(latestChange, commitIndex, {NodeId(1), "commitIndex"})
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(latestChange, term, {NodeId(1), "term"})->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(latestChange, firstEntry, {NodeId(1), "", 1})->Unit(benchmark::kMillisecond);

} // namespace
} // namespace lightcone::session

BENCHMARK_MAIN();

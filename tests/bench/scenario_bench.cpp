#include "engine/session/runner/recording.h"
#include "engine/session/runner/unserved.h"

#include <benchmark/benchmark.h>
#include <fmt/format.h>
#include <string>

/// How the time of `lightcone-cli run` grows with the lines of a scenario.
namespace lightcone::session {
namespace {

/// `pattern` is repeated, with its number in place of {}.
void runLines(benchmark::State& state, const char* pattern)
{
    std::string text = "cluster raft nodes=3\nuntil count(role == leader) == 1\n";
    for (std::int64_t i = 0; i < state.range(0); ++i) {
        text += fmt::format(fmt::runtime(pattern), i);
    }
    text += "until replied\n";
    for ([[maybe_unused]] auto round : state) {
        const auto plan = preparePlan(scenario::parser::parseScenario(text).value()).value();
        const auto done = recordScenario(plan).value();
        benchmark::DoNotOptimize(unservedRequestsOf(*done.run, *done.trace));
        benchmark::DoNotOptimize(done.run->warnings());
    }
}

constexpr auto lineCounts = [](auto* each) {
    each->Arg(2'000)->Arg(20'000)->Unit(benchmark::kMillisecond);
};

BENCHMARK_CAPTURE(runLines, texts, "say \"text {}\"\nrun 10ms\n")->Apply(lineCounts);
BENCHMARK_CAPTURE(runLines, queuedRequests, "request put k{} 1\n")->Apply(lineCounts);
BENCHMARK_CAPTURE(runLines, awaitedRequests, "request put k{} 1\nuntil replied\n")
    ->Apply(lineCounts);

} // namespace
} // namespace lightcone::session

BENCHMARK_MAIN();

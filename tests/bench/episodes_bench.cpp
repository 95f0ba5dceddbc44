#include "engine/analysis/metrics/metrics_collector.h"
#include "engine/analysis/query/moment.h"
#include "engine/explain/episodes/episode_finder.h"
#include "engine/session/runner/recording.h"

#include <benchmark/benchmark.h>
#include <ctime>
#include <filesystem>
#include <fmt/format.h>

/// `explain` on a file of a million events, beside `stats` and three `when` queries on states that
/// never hold. As on the command line, each of them opens the file. The aim is a ratio up to 1.
namespace lightcone::explain::episodes {
namespace {

template <class Work>
double secondsOn(const std::string& path, Work work)
{
    const auto begun = std::clock();
    const auto recording = session::openRecording(path).value();
    work(recording, EventId(recording.trace->size()));
    return static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC;
}

double secondsOfPeers(const std::string& path, const std::string& number)
{
    auto seconds = secondsOn(path, [](const session::Recording& run, EventId last) {
        analysis::metrics::MetricsCollector meter(run.trace);
        meter.readEvents(last);
        benchmark::DoNotOptimize(analysis::metrics::totalsOf(meter));
        benchmark::DoNotOptimize(analysis::metrics::stateMetricsOf(*run.trace, *run.states, last));
    });
    for (const auto* pattern :
         {"any({} > 999999999)", "max({}) > 999999998", "count({} > 999999997) > 1"}) {
        seconds += secondsOn(path, [&](const session::Recording& run, EventId last) {
            const auto context = analysis::query::QueryContext::forRun(
                run.trace->about(), analysis::query::Scope::Both);
            const auto question =
                analysis::query::Query::parse(fmt::format(fmt::runtime(pattern), number), context)
                    .value();
            benchmark::DoNotOptimize(findNextMatch(
                question, analysis::query::RecordedRun{run.trace, run.states.get(), last}, {}));
        });
    }
    return seconds;
}

/// `round` is repeated; `number` is a field of the nodes' states.
void explainBesidePeers(benchmark::State& state, std::string text, const std::string& round,
                        int rounds, const std::string& number)
{
    for (int i = 0; i < rounds; ++i) {
        text += round;
    }
    const auto path =
        (std::filesystem::temp_directory_path() / "episodes_bench.lightcone").string();
    const auto plan = preparePlan(scenario::parser::parseScenario(text).value()).value();
    session::saveRecording(session::recordScenario(plan).value(), path).value();
    for ([[maybe_unused]] auto each : state) {
        const auto own = secondsOn(path, [&](const session::Recording& run, EventId last) {
            benchmark::DoNotOptimize(episodeLogOf(run.trace, run.states, last, {}));
            state.counters["events"] = static_cast<double>(last.value);
        });
        const auto peers = secondsOfPeers(path, number);
        state.counters["explain"] = own;
        state.counters["peers"] = peers;
        state.counters["ratio"] = own / peers;
    }
    std::filesystem::remove(path);
}

BENCHMARK_CAPTURE(
    explainBesidePeers, raft, "cluster raft nodes=5 clients=4\nload rate=200/s keys=50\n",
    "run 5s\ncrash leader\nrun 3s\nrestart (not up)\nrun 3s\nisolate leader\nrun 3s\nheal\n", 13,
    "term")
    ->Iterations(1);
BENCHMARK_CAPTURE(explainBesidePeers, loadBalancer,
                  "cluster load_balancer backends=5 clients=20\nload rate=200/s keys=50\n",
                  "run 10s\ncrash b1\nrun 10s\nrestart b1\n", 16, "served")
    ->Iterations(1);

} // namespace
} // namespace lightcone::explain::episodes

BENCHMARK_MAIN();

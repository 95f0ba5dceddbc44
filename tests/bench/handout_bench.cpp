// The time of a handout, which must grow in proportion to its events.

#include "engine/explain/episodes/figure/handout.h"
#include "engine/render/drawing/svg.h"
#include "tests/support/random_runs.h"

#include <benchmark/benchmark.h>

namespace lightcone {
namespace {

void measureHandout(benchmark::State& state, const std::string& scenario)
{
    const auto run = test::recordText(scenario);
    const explain::episodes::HandoutOptions options{
        {.timelineOptions = {.states = run.states}, .axis = render::FigureAxis::Steps}};
    for (auto _ : state) {
        const auto handout = drawHandout(run.trace, options, render::SvgMeasure());
        benchmark::DoNotOptimize(toSvg(handout.value().drawing, {}));
    }
    const auto events = static_cast<double>(run.trace->size());
    state.counters["events"] = events;
    state.counters["perEvent"] = {
        events, benchmark::Counter::kIsIterationInvariantRate | benchmark::Counter::kInvert};
}

/// Every acceptor tells every learner, so all arrows are in flight at once. The argument is the
/// number of nodes.
void crowdedHandout(benchmark::State& state)
{
    measureHandout(state,
                   fmt::format("cluster paxos mode=single nodes={} learning=everyone\n"
                               "request propose blue\nuntil replied\nrun 20ms\n",
                               state.range(0)));
}
BENCHMARK(crowdedHandout)->Arg(13)->Arg(25)->Arg(49)->Unit(benchmark::kMillisecond);

/// The argument is the number of seconds of Raft under a light load.
void longHandout(benchmark::State& state)
{
    measureHandout(
        state,
        fmt::format("cluster raft nodes=5\nrun 500ms\nload rate=5/s\nrun {}s\n", state.range(0)));
}
BENCHMARK(longHandout)->Arg(3)->Arg(9)->Unit(benchmark::kMillisecond);

} // namespace
} // namespace lightcone

BENCHMARK_MAIN();

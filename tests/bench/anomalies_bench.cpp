#include "engine/analysis/checkers/workloads/histories.h"
#include "engine/core/check.h"
#include "tests/engine/analysis/checkers/workloads/databases.h"

#include <benchmark/benchmark.h>
#include <ctime>
#include <functional>

namespace lightcone::analysis::checkers {
namespace {

/// The processor time to read and judge a history, in seconds.
double secondsFor(const std::string& history, const HistoryOptions& options, bool good)
{
    const auto begin = std::clock();
    const auto checked = checkHistoryText(history, options);
    check(checked && checked->verdict.violations.empty() == good, "the expected verdict");
    return static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
}

/// Judges a history, and one with ten times the operations. They take turns, so that a busy machine
/// slows both alike.
void compareSizes(benchmark::State& state, const std::function<std::string(std::size_t)>& history,
                  const HistoryOptions& options, bool good)
{
    constexpr int rounds = 2;
    constexpr int smallsOfARound = 4;
    const auto size = static_cast<std::size_t>(state.range(0));
    const auto small = history(size);
    const auto large = history(size * 10);
    for (auto _ : state) {
        double few = 0;
        double many = 0;
        for (int i = 0; i < rounds * smallsOfARound; ++i) {
            few += secondsFor(small, options, good) / (rounds * smallsOfARound);
            if (i % smallsOfARound == 1) {
                many += secondsFor(large, options, good) / rounds;
            }
        }
        state.counters["smallMs"] = few * 1000;
        state.counters["largeMs"] = many * 1000;
        state.counters["ratio"] = many / few;
    }
}

/// `writesPerKey` 0: the same keys all the time.
void transactions(benchmark::State& state, ObjectKind objects, Isolation kept,
                  int writesPerKey = 16)
{
    const auto history = [&](std::size_t size) {
        return Database({objects, kept, size, 1, 10, 10, writesPerKey != 0 ? writesPerKey : -1})
            .history();
    };
    compareSizes(state, history,
                 {objects == ObjectKind::Lists ? "txn-list-append" : "txn-rw-register"},
                 kept == Isolation::StrictSerializable);
}

void kafka(benchmark::State& state)
{
    compareSizes(state, [](std::size_t size) { return logHistory(size, 1); }, {}, true);
}

constexpr auto once = [](auto* each) {
    each->Arg(20'000)->Iterations(1)->Unit(benchmark::kSecond);
};

using enum Isolation;
BENCHMARK_CAPTURE(transactions, listsStrict, ObjectKind::Lists, StrictSerializable)->Apply(once);
BENCHMARK_CAPTURE(transactions, listsSnapshot, ObjectKind::Lists, StrongSnapshotIsolation)
    ->Apply(once);
BENCHMARK_CAPTURE(transactions, listsCommitted, ObjectKind::Lists, StrongReadCommitted)
    ->Apply(once);
BENCHMARK_CAPTURE(transactions, registersStrict, ObjectKind::Registers, StrictSerializable)
    ->Apply(once);
BENCHMARK_CAPTURE(transactions, registersCommitted, ObjectKind::Registers, StrongReadCommitted)
    ->Apply(once);
BENCHMARK_CAPTURE(transactions, registersOfTenKeys, ObjectKind::Registers, StrongReadCommitted, 0)
    ->Apply(once);
BENCHMARK(kafka)->Apply(once);

} // namespace
} // namespace lightcone::analysis::checkers

BENCHMARK_MAIN();

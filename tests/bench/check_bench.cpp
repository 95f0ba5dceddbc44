#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/core/dice.h"

#include <benchmark/benchmark.h>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <optional>
#include <sstream>
#include <string>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

/// The cost of judging a history. The target for 10,000 operations by 50 clients on 10 keys is 0.1
/// s.
namespace lightcone::analysis::checkers {
namespace {

struct Plan
{
    std::uint64_t operations = 10'000;
    std::uint64_t clients = 50;
    std::uint64_t keys = 10;
    std::uint64_t values = 0; ///< 0: every write has its own value
    double unknown = 0; ///< the share of operations that time out; half of them are executed anyway
    bool lies = false; ///< the last read returns an old value
};

/// The answers of a correct store.
class Store
{
public:
    explicit Store(const Plan& plan)
        : m_plan(plan)
        , m_running(plan.clients)
        , m_process(plan.clients)
    {
        for (std::uint64_t i = 0; i < plan.clients; ++i) {
            m_process[i] = i;
        }
    }

    History run()
    {
        std::uint64_t begun = 0;
        std::uint64_t running = 0;
        while (begun < m_plan.operations || running > 0) {
            const auto client = m_dice.below(m_plan.clients);
            m_now += Duration(1 + static_cast<std::int64_t>(m_dice.below(1000)));
            if (!m_running[client]) {
                if (begun < m_plan.operations) {
                    begin(client);
                    ++begun;
                    ++running;
                }
                continue;
            }
            if (!m_running[client]->happened && !m_dice.chance(m_plan.unknown / 2)) {
                happen(*m_running[client]);
                continue;
            }
            end(client);
            --running;
        }
        if (m_plan.lies) {
            Operation read;
            read.process = 1'000'000;
            read.name = "read";
            read.key = "0";
            read.at = m_now;
            m_history.end(m_history.invoke(read), OperationStatus::Ok, m_now, m_early);
        }
        return std::move(m_history);
    }

private:
    struct Running
    {
        std::size_t place = 0;
        bool happened = false;
        bool hit = true;
        Datum saw{};
    };

    std::string value()
    {
        return std::to_string(m_plan.values == 0 ? ++m_written : m_dice.below(m_plan.values));
    }

    void begin(std::uint64_t client)
    {
        Operation operation;
        operation.process = m_process[client];
        operation.key = std::to_string(m_dice.below(m_plan.keys));
        operation.at = m_now;
        const auto what = m_dice.below(4);
        operation.action = what < 2 ? Action::Read : what == 2 ? Action::Write : Action::Cas;
        operation.name = what < 2 ? "read" : what == 2 ? "write" : "cas";
        if (operation.action != Action::Read) {
            operation.value = value();
        }
        if (operation.action == Action::Cas) {
            const auto held = m_held.find(std::string(operation.key.view()));
            operation.expected = held != m_held.end() ? held->second : Datum();
        }
        m_running[client].emplace().place = m_history.invoke(std::move(operation));
    }

    void happen(Running& running)
    {
        const auto& operation = m_history.operations()[running.place];
        auto& held = m_held[std::string(operation.key.view())];
        running.happened = true;
        running.saw = held;
        running.hit = operation.action != Action::Cas || held == operation.expected;
        if (operation.action != Action::Read && running.hit) {
            held = operation.value;
            if (operation.key == "0" && !m_early) {
                m_early = operation.value;
            }
        }
    }

    void end(std::uint64_t client)
    {
        const auto running = *m_running[client];
        m_running[client].reset();
        if (!running.happened || m_dice.chance(m_plan.unknown / 2)) {
            m_history.end(running.place, OperationStatus::Unknown, m_now);
            m_process[client] += m_plan.clients;
        } else if (!running.hit) {
            m_history.endMismatched(running.place, m_now, running.saw);
        } else {
            m_history.end(running.place, OperationStatus::Ok, m_now, running.saw);
        }
    }

    Plan m_plan;
    Dice m_dice{7};
    History m_history;
    std::map<std::string, Datum> m_held;
    Datum m_early;
    std::vector<std::optional<Running>> m_running;
    std::vector<std::uint64_t> m_process;
    std::uint64_t m_written = 0;
    Instant m_now{};
};

void checkHistory(benchmark::State& state, const Plan& plan, VerdictStatus expected)
{
    const auto history = Store(plan).run();
    std::uint64_t steps = 0;
    for (auto _ : state) {
        const auto result = checkLinearizability(history, ObjectModel::Kv);
        if (result->status != expected) {
            state.SkipWithError("another finding than expected");
        }
        steps = result->steps;
    }
    state.counters["operations"] = static_cast<double>(history.operations().size());
    state.counters["steps"] = static_cast<double>(steps);
}

BENCHMARK_CAPTURE(checkHistory, ten_thousand_by_50_on_10_keys, Plan{}, VerdictStatus::Holds)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(checkHistory, the_same_with_five_values, Plan{.values = 5}, VerdictStatus::Holds)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(checkHistory, the_same_a_tenth_unknown, Plan{.unknown = 0.1},
                  VerdictStatus::Holds)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(checkHistory, the_same_with_a_stale_read, Plan{.lies = true},
                  VerdictStatus::Violated)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(checkHistory, ten_thousand_by_50_on_one_key, Plan{.keys = 1},
                  VerdictStatus::Holds)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(checkHistory, a_million_by_50_on_100_keys,
                  (Plan{.operations = 1'000'000, .keys = 100}), VerdictStatus::Holds)
    ->Unit(benchmark::kMillisecond);

/// Clients that append their name and a number to ten texts, and read them.
History appends(std::uint64_t operations, std::uint64_t clients)
{
    struct Running
    {
        std::size_t place = 0;
        bool happened = false;
        std::string saw{};
    };
    Dice dice(7);
    History history;
    std::map<std::string, std::string> held;
    std::vector<std::optional<Running>> running(clients);
    Instant now{};
    for (std::uint64_t begun = 0; begun < operations;) {
        const auto client = dice.below(clients);
        now += Duration(1);
        auto& under = running[client];
        if (!under) {
            Operation operation;
            operation.process = client;
            operation.key = std::to_string(dice.below(10));
            operation.at = now;
            const bool reads = dice.chance(0.3);
            operation.action = reads ? Action::Read : Action::Append;
            operation.name = reads ? "get" : "append";
            if (!reads) {
                operation.value =
                    "\"x " + std::to_string(client) + " " + std::to_string(begun) + " y\"";
            }
            under.emplace().place = history.invoke(std::move(operation));
            ++begun;
        } else if (!under->happened) {
            const auto& operation = history.operations()[under->place];
            auto& text = held[operation.key.str()];
            text += operation.value ? plainTextOf(*operation.value) : "";
            under->saw = "\"" + text + "\"";
            under->happened = true;
        } else {
            history.end(under->place, OperationStatus::Ok, now, under->saw);
            under.reset();
        }
    }
    return history;
}

void checkAppends(benchmark::State& state)
{
    const auto history = appends(static_cast<std::uint64_t>(state.range(0)), 50);
    for (auto _ : state) {
        if (checkLinearizability(history, ObjectModel::Append)->status != VerdictStatus::Holds) {
            state.SkipWithError("another finding than expected");
        }
    }
    state.counters["operations"] = static_cast<double>(history.operations().size());
}
BENCHMARK(checkAppends)->Arg(1'000)->Arg(10'000)->Unit(benchmark::kMillisecond);

/// Concurrent swaps of a few values, and a read that nothing explains: the search stops at its
/// memory limit.
void searchInVain(benchmark::State& state)
{
    History history;
    std::vector<std::size_t> under;
    for (std::uint64_t i = 0; i < 60; ++i) {
        Operation swap;
        swap.process = i;
        swap.action = Action::Cas;
        swap.expected = std::to_string(i % 9);
        swap.value = std::to_string((i * 7 + 1) % 9);
        under.push_back(history.invoke(std::move(swap)));
    }
    Operation read;
    read.process = 100;
    history.end(history.invoke(std::move(read)), OperationStatus::Ok, {}, "99");
    for (const auto operation : under) {
        history.end(operation, OperationStatus::Ok, {});
    }
    history.setInitial("0");
    SearchLimits limits;
    limits.memory = static_cast<std::size_t>(state.range(0)) << 20U;
    std::uint64_t steps = 0;
    for (auto _ : state) {
        const auto result = checkLinearizability(history, ObjectModel::CasRegister, limits);
        steps = result->steps;
        if (!result->keys.front().hitMemoryLimit) {
            state.SkipWithError("the search came to an end");
        }
    }
    state.counters["steps"] = static_cast<double>(steps);
}
BENCHMARK(searchInVain)->Arg(16)->Arg(256)->Unit(benchmark::kMillisecond);

/// Runs something in a process of its own; the most memory that it took, in megabytes.
double memoryOf(const std::function<void()>& work)
{
    const auto child = fork();
    if (child == 0) {
        work();
        _exit(0);
    }
    int status = 0;
    rusage usage{};
    wait4(child, &status, 0, &usage);
    return status == 0 ? static_cast<double>(usage.ru_maxrss) / 1000 : 0;
}

/// What `lightcone-cli check` does with a file of a million operations.
void checkAFileOfAMillion(benchmark::State& state)
{
    const auto path =
        std::filesystem::temp_directory_path() / ("million_" + std::to_string(getpid()) + ".edn");
    memoryOf([&] {
        std::ofstream out(path, std::ios::binary);
        writeJepsen(out, Store(Plan{.operations = 1'000'000, .keys = 100}).run());
    });
    for (auto _ : state) {
        state.counters["MB"] = memoryOf([&] {
            std::ifstream in(path, std::ios::binary);
            const auto history = history::readJepsen(describe::TextSource::of(in));
            _exit(checkLinearizability(*history, ObjectModel::Kv)->status == VerdictStatus::Holds
                      ? 0
                      : 1);
        });
    }
    std::filesystem::remove(path);
}
BENCHMARK(checkAFileOfAMillion)->Unit(benchmark::kMillisecond);

void readAndWrite(benchmark::State& state)
{
    const auto history = Store(Plan{.operations = 100'000}).run();
    std::ostringstream out;
    writeJepsen(out, history);
    const auto text = out.str();
    for (auto _ : state) {
        benchmark::DoNotOptimize(history::readJepsen(text));
    }
    state.SetBytesProcessed(static_cast<std::int64_t>(state.iterations() * text.size()));
}
BENCHMARK(readAndWrite)->Unit(benchmark::kMillisecond);

} // namespace
} // namespace lightcone::analysis::checkers

BENCHMARK_MAIN();

#include "engine/core/dice.h"
#include "engine/real/logs/import.h"
#include "engine/real/logs/live/follow.h"

#include <algorithm>
#include <benchmark/benchmark.h>
#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <string>
#include <sys/resource.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

/// The cost of importing a text log, from the file to the run. The aims: at most ten times the time
/// of `grep -cP` with the same pattern, and a tenth of the time of ShiViz' parser.
namespace lightcone::real::logs {
namespace {

constexpr std::string_view form = R"(^(?<time>\d+) (?<topic>\w+) S(?<node>\d+)\S* (?<text>.*))";

/// Five servers that elect a leader every 5,000 lines, and append between.
std::filesystem::path writeLog(std::int64_t lines)
{
    auto path =
        std::filesystem::temp_directory_path() / fmt::format("lightcone_import_{}.log", getpid());
    std::ofstream out(path);
    Dice dice(1);
    for (std::int64_t i = 0; i < lines; ++i) {
        const auto term = i / 5'000 + 1;
        const auto leader = term % 5;
        const auto peer = (leader + 1 + i / 2 % 4) % 5;
        out << fmt::format("{:07} ", i * 3)
            << (i % 5'000 == 0
                    ? fmt::format("TIMR S{}|T{} timeout, starts a new election\n", leader, term)
                    : i % 5'000 == 1
                    ? fmt::format("LEAD S{}|T{} has a majority, converting to leader\n", leader,
                                  term)
                    : i % 2 == 0
                    ? fmt::format("LOG1 S{}|T{} -> S{} sending entries, prevIndex {} prevTerm {}\n",
                                  leader, term, peer, dice.below(100'000), term)
                    : fmt::format("LOG2 S{}|T{} <- S{} appended, the log has {} entries\n", peer,
                                  term, leader, dice.below(100'000)));
    }
    return path;
}

/// The processor time of this process and of the programs that it has waited for.
double processorSeconds()
{
    double seconds = 0;
    for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
        rusage usage{};
        getrusage(who, &usage);
        for (const auto& time : {usage.ru_utime, usage.ru_stime}) {
            seconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
        }
    }
    return seconds;
}

template <class Work>
double secondsOf(Work work)
{
    const auto begin = processorSeconds();
    work();
    return processorSeconds() - begin;
}

/// What the command prints.
std::string outputOf(const std::string& command)
{
    std::string output(100, '\0');
    auto* pipe = popen(command.c_str(), "r");
    output.resize(pipe != nullptr ? std::fread(output.data(), 1, output.size(), pipe) : 0);
    return pipe != nullptr && pclose(pipe) == 0 ? output : "";
}

std::size_t importFile(const std::string& path, const ImportOptions& options)
{
    return importRuns(readInputs({path}).value(), options).value().front().trace->size();
}

/// A process of its own has a peak of its own.
double peakBytesOf(const std::string& path, const ImportOptions& options)
{
    const auto child = fork();
    if (child == 0) {
        _exit(importFile(path, options) > 0 ? 0 : 1);
    }
    rusage usage{};
    wait4(child, nullptr, 0, &usage);
    return static_cast<double>(usage.ru_maxrss) * 1024;
}

/// Each round runs both programs. The least processor time of each counts, because the machine is
/// shared.
void importLog(benchmark::State& state, const std::string& mapping)
{
    const auto path = writeLog(state.range(0)).string();
    ImportOptions options;
    options.mapping = mapping.empty() ? std::nullopt : std::optional(parseMapping(mapping).value());
    state.counters["bytesPerLine"] =
        peakBytesOf(path, options) / static_cast<double>(state.range(0));
    double ours = 1e9;
    double grep = 1e9;
    for (auto _ : state) {
        ours =
            std::min(ours, secondsOf([&] { benchmark::DoNotOptimize(importFile(path, options)); }));
        grep = std::min(grep, secondsOf([&] {
                            outputOf(fmt::format("LC_ALL=C grep -cP '{}' '{}'", form, path));
                        }));
        state.SetIterationTime(ours);
    }
    state.counters["leastMs"] = ours * 1000;
    state.counters["grepMs"] = grep * 1000;
    state.counters["timesGrep"] = ours / grep;
    std::filesystem::remove(path);
}

constexpr auto withSizes = [](auto* each) {
    each->Arg(100'000)->Arg(1'000'000)->Iterations(7)->UseManualTime()->Unit(
        benchmark::kMillisecond);
};

BENCHMARK_CAPTURE(importLog, onePattern, fmt::format("line {}\nclocks one", form))
    ->Apply(withSizes);
BENCHMARK_CAPTURE(importLog, arrows,
                  fmt::format("line {}\nclocks one\nmatch -> S(?<to>\\d)\nmatch <- S(?<from>\\d)",
                              form))
    ->Apply(withSizes);
BENCHMARK_CAPTURE(importLog, presetAndRules, "")->Apply(withSizes);

using Clock = std::chrono::steady_clock;
constexpr std::chrono::microseconds betweenLines(100);

/// Gives the lines of a file at their times.
struct PacedLines final : LineSource
{
    std::ifstream file;
    Clock::time_point next = Clock::now();

    bool read(LineSink& sink) override
    {
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        std::string lines;
        for (std::string line; next <= Clock::now() && std::getline(file, line);
             next += betweenLines) {
            lines.append(line).append("\n");
        }
        sink.append("raft.log", lines);
        return file.good();
    }
};

/// The time from a line's writing to a snapshot with it, at 10,000 lines a second and with the
/// flight recorder. The aim: at most a second.
void followLog(benchmark::State& state)
{
    const auto path = writeLog(state.range(0));
    FollowOptions options;
    options.watch.folder = path.string() + ".flights";
    std::vector<double> delays;
    for (auto _ : state) {
        auto lines = std::make_unique<PacedLines>();
        lines->file.open(path);
        const auto begun = lines->next;
        const auto session = followLines(std::move(lines), options).value();
        for (session::Snapshot now; !now.finished;) {
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
            now = session->snapshot();
            std::uint64_t shown = 0;
            for (EventId id(now.branch().events); id && shown == 0; --id.value) {
                shown =
                    trace::logSourceOf((*now.branch().trace)[id]).value_or(trace::Logged{}).line;
            }
            while (delays.size() < shown) {
                delays.push_back((Clock::now() - begun - betweenLines * std::ssize(delays))
                                 / std::chrono::duration<double, std::milli>(1));
            }
        }
    }
    std::ranges::sort(delays);
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    state.counters["medianMs"] = delays.at(delays.size() / 2);
    state.counters["maxMs"] = delays.back();
    state.counters["peakMiB"] = static_cast<double>(usage.ru_maxrss) / 1024;
    std::filesystem::remove(path);
    std::filesystem::remove_all(options.watch.folder);
}

BENCHMARK(followLog)->Arg(300'000)->Iterations(1)->MeasureProcessCPUTime()->Unit(
    benchmark::kSecond);

/// SHIVIZ names a checkout of ShiViz. shiviz_parse.js times its parser under Node.js.
void shivizSample(benchmark::State& state, const std::string& sample)
{
    const char* checkout = std::getenv("SHIVIZ"); // NOLINT(concurrency-mt-unsafe): one thread
    const auto theirs = checkout == nullptr
        ? ""
        : outputOf(fmt::format("node '{}/tests/bench/shiviz_parse.js' '{}' {}",
                               LIGHTCONE_SOURCE_DIR, checkout, sample));
    if (theirs.empty()) {
        state.SkipWithError("needs node, and SHIVIZ with the folder of ShiViz");
        return;
    }
    double ours = 1e9;
    for (auto _ : state) {
        ours = std::min(
            ours, secondsOf([&] { importFile(fmt::format("{}/log/{}", checkout, sample), {}); }));
    }
    state.counters["leastMs"] = ours * 1000;
    state.counters["shivizMs"] = std::stod(theirs);
    state.counters["shareOfShiviz"] = ours * 1000 / std::stod(theirs);
}

BENCHMARK_CAPTURE(shivizSample, maxEvents, "tsviz_shared_var_4_threads.log")
    ->Iterations(9)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(shivizSample, maxHosts, "tsviz_fslock_24t_4sp.log")
    ->Iterations(9)
    ->Unit(benchmark::kMillisecond);
BENCHMARK_CAPTURE(shivizSample, maxBytes, "ewd998.log")
    ->Iterations(9)
    ->Unit(benchmark::kMillisecond);

} // namespace
} // namespace lightcone::real::logs

BENCHMARK_MAIN();

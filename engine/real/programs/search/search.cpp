#include "engine/real/programs/search/search.h"

#include "engine/core/processors.h"
#include "engine/real/programs/host.h"
#include "engine/real/programs/search/run_schedule.h"

#include <algorithm>
#include <fmt/format.h>
#include <future>
#include <set>
#include <utility>

namespace lightcone::real::programs {

using namespace std::chrono_literals;

namespace {

/// Returns how many runs to execute in parallel. Runs are mostly idle, so many fit on one CPU.
std::size_t runsAtOnce(unsigned requested, std::uint32_t nodes)
{
    constexpr unsigned programsPerProcessor = 16;
    constexpr unsigned maximum = 8;
    return requested > 0 ? requested
                         : std::clamp(processorCount() * programsPerProcessor / nodes, 1U, maximum);
}

/// Calls work(0) … work(count - 1), each on a thread of its own.
template <class Work>
auto sideBySide(std::size_t count, const Work& work)
{
    std::vector<std::future<decltype(work(0))>> pending;
    pending.reserve(count);
    for (std::size_t i = 0; i < count; ++i) {
        pending.push_back(std::async(std::launch::async, work, i));
    }
    std::vector<decltype(work(0))> results;
    results.reserve(count);
    for (auto& each : pending) {
        results.push_back(each.get());
    }
    return results;
}

class ProgramShrinker
{
public:
    ProgramShrinker(const ProgramSettings& settings, const SearchOptions& options,
                    const Progress& progress, FailureSignature failure)
        : m_settings(&settings)
        , m_options(options)
        , m_progress(&progress)
        , m_first(failure)
        , m_failure(std::move(failure))
    {
    }

    ShrinkResult shrink(const RunSchedule& generated, const RunSchedule& spelled)
    {
        ShrinkResult result{m_first.rule};
        result.before = spelled.size();
        result.before.requests += spelled.leftOut;
        // Try a short wait before the final reads first, because it saves most of the time. A
        // program that is merely slow also fails with the short wait, so fall back to the full
        // wait.
        const auto fullWait = m_settings->settle;
        const auto shortWait = m_settings->workload->readsAtEnd
            ? std::min(fullWait,
                       std::chrono::ceil<std::chrono::milliseconds>(
                           1s + 4 * m_settings->network.latency.typical)
                           + 0ns)
            : fullWait;
        for (const auto wait : std::set{shortWait, fullWait}) {
            reduce(generated, spelled, wait);
            // The result gets the full wait, so that a fixed program passes it. A failing run with
            // the short wait is then no longer a run of the result.
            if (std::exchange(m_best.settle, fullWait) != fullWait) {
                m_failing.reset();
            }
            m_progress->describe("measuring the failure rate: " + m_best.size().text());
            const auto counted = repeat(m_best, m_options.repeats);
            result.repeats = counted.runs;
            result.failed = counted.failed;
            result.failing = counted.worst ? counted.worst : m_failing;
            if (result.failed > 0 || m_progress->cancelled()) {
                break;
            }
        }
        result.smallest = !m_interrupted;
        result.text = m_failure.text;
        result.after = m_best.size();
        result.runs = m_runs;
        m_best.repeats = m_options.repeats;
        m_best.parallelRuns = m_options.threads;
        result.scenario = fmt::format("# Violated: {}\n# Shrunk from {}. {}\n{}", result.rule,
                                      result.before.text(), result.failureRateText(),
                                      scenarioOf(*m_settings, m_best));
        return result;
    }

private:
    using Clock = std::chrono::steady_clock;

    struct FailedRun
    {
        FailureSignature symptom;
        std::shared_ptr<const ReplayableRun> run;
    };

    void reduce(RunSchedule generated, RunSchedule spelled, Duration settle)
    {
        m_deadline = Clock::now() + m_options.shrinkTime;
        m_failure = m_first;
        m_interrupted = false;
        generated.settle = settle;
        m_best = generated;
        spelled.settle = settle;
        const auto tries = withCalmerNetwork(spelled, m_failure);
        auto parts =
            aroundFailure(m_failure.loss && !tries.empty() ? tries.back() : spelled, m_failure);
        if (m_failure.loss) {
            std::ranges::move(aroundFailure(spelled, m_failure), std::back_inserter(parts));
        }
        if (!adoptOneOf(parts)) {
            adoptOneOf({spelled});
        }
        const std::array<std::function<std::vector<RunSchedule>()>, 4> ways{
            [&] { return withFewerNodes(m_best, m_failure, m_settings->workloadSettings.names); },
            [&] { return withLessTime(m_best); }, [&] { return withFewerLines(m_best); },
            [&] { return withCalmerNetwork(m_best, m_failure); }};
        for (bool smaller = true; smaller;) {
            smaller = false;
            for (const auto& way : ways) {
                while (adoptOneOf(way())) {
                    smaller = true;
                }
            }
        }
    }

    /// Runs a scenario once. Returns nullopt if the run does not show the original failure, or if a
    /// line of the scenario failed.
    [[nodiscard]] std::optional<FailedRun> attempt(const std::string& text) const
    {
        auto parsed = scenario::parser::parseScenario(text);
        const auto settings = parsed ? settingsOf(std::move(*parsed)) : parsed.error();
        if (!settings) {
            return std::nullopt;
        }
        auto kept = runReplayable(std::make_shared<const ProgramSettings>(*settings),
                                  m_progress->cancelled);
        const auto& finished = kept->result;
        const bool whole = !std::ranges::contains(finished.lines,
                                                  scenario::interpreter::LineReport::Status::Failed,
                                                  &scenario::interpreter::LineReport::status);
        auto symptom = whole ? failureIn(*settings, *finished.trace, &m_first) : std::nullopt;
        return symptom ? std::optional(FailedRun{std::move(*symptom), std::move(kept)})
                       : std::nullopt;
    }

    /// Runs the schedule `times` times, and counts only the runs that show the original failure.
    RepeatResult repeat(const RunSchedule& schedule, std::uint32_t times)
    {
        const auto text = scenarioOf(*m_settings, schedule);
        RepeatResult counted;
        while (counted.runs < times && !m_progress->cancelled()) {
            const auto count = std::min<std::size_t>(times - counted.runs,
                                                     runsAtOnce(m_options.threads, schedule.nodes));
            const auto ends = sideBySide(count, [&](std::size_t) { return attempt(text); });
            if (m_progress->cancelled()) {
                break;
            }
            for (const auto& end : ends) {
                ++counted.runs;
                ++m_runs;
                if (end && counted.failed++ == 0) {
                    counted.worst = end->run;
                }
            }
        }
        return counted;
    }

    /// Adopts the first schedule that fails twice, so that a chance failure cannot mislead the
    /// search. Returns false if it adopts none.
    bool adoptOneOf(const std::vector<RunSchedule>& schedules)
    {
        for (auto next = schedules.begin(); next != schedules.end();) {
            if (m_progress->cancelled() || Clock::now() > m_deadline) {
                m_interrupted = true;
                return false;
            }
            std::vector<std::pair<const RunSchedule*, std::string>> batch;
            // Batch only runs of similar length, because a batch waits for its longest run.
            for (; next != schedules.end()
                 && batch.size() < runsAtOnce(m_options.threads, next->nodes)
                 && (batch.empty() || next->end <= 2 * batch.front().first->end + 2s);
                 ++next) {
                auto text = scenarioOf(*m_settings, *next);
                if (m_tried.insert(std::hash<std::string>()(text)).second) {
                    batch.emplace_back(&*next, std::move(text));
                }
            }
            m_progress->describe("shrinking: " + m_best.size().text());
            const auto ends =
                sideBySide(batch.size(), [&](std::size_t i) { return attempt(batch[i].second); });
            m_runs += static_cast<std::uint32_t>(ends.size());
            for (std::size_t i = 0; i < ends.size(); ++i) {
                if (const auto& end = ends[i]; end && failsAgain(*batch[i].first)) {
                    m_best = *batch[i].first;
                    m_failure = end->symptom;
                    m_failing = end->run;
                    return true;
                }
            }
        }
        return false;
    }

    bool failsAgain(const RunSchedule& schedule)
    {
        constexpr std::uint32_t chances = 3;
        const auto atOnce = static_cast<std::uint32_t>(
            std::min<std::size_t>(chances, runsAtOnce(m_options.threads, schedule.nodes)));
        for (std::uint32_t made = 0; made < chances; made += atOnce) {
            if (repeat(schedule, atOnce).failed > 0) {
                return true;
            }
        }
        return false;
    }

    const ProgramSettings* m_settings;
    SearchOptions m_options;
    const Progress* m_progress;
    FailureSignature m_first;
    FailureSignature m_failure; ///< the failure that m_best shows
    std::shared_ptr<const ReplayableRun> m_failing; ///< a failing run of m_best
    RunSchedule m_best;
    std::set<std::size_t> m_tried;
    Clock::time_point m_deadline;
    std::uint32_t m_runs = 0;
    bool m_interrupted = false;
};

} // namespace

RepeatResult repeatRun(const std::shared_ptr<const ProgramSettings>& settings,
                       const Progress& progress)
{
    RepeatResult repeated;
    while (repeated.runs < settings->repeats && repeated.failed == 0) {
        progress.report(static_cast<double>(repeated.runs) / settings->repeats);
        const auto count = std::min<std::size_t>(
            settings->repeats - repeated.runs, runsAtOnce(settings->parallelRuns, settings->nodes));
        const auto runs = sideBySide(
            count, [&](std::size_t) { return runReplayable(settings, progress.cancelled); });
        for (const auto& each : runs) {
            const auto& result = each->result;
            if (!result.problem.empty() && progress.cancelled()) {
                repeated.worst = each;
                return repeated;
            }
            const bool passes = result.passed() && result.verdict.undecided.empty();
            if (!repeated.worst || (!passes && repeated.failed == 0)) {
                repeated.worst = each;
            }
            ++repeated.runs;
            repeated.passed += passes ? 1 : 0;
            repeated.failed += result.passed() ? 0 : 1;
        }
    }
    return repeated;
}

bool hasViolation(const trace::Trace& trace)
{
    // The verdict is recorded at the last instant.
    const EventId last(trace.size());
    for (auto id = last; id && trace[id].at == trace[last].at; --id.value) {
        if (trace[id].kind == trace::Kind::Violation) {
            return true;
        }
    }
    return false;
}

Result<ShrinkResult> shrinkFailure(const ProgramSettings& settings, const trace::Trace& trace,
                                   const SearchOptions& options, const Progress& progress)
{
    auto failure = failureIn(settings, trace);
    if (!failure) {
        return fail("the run passed all checks: expected a run that fails");
    }
    return ProgramShrinker(settings, options, progress, std::move(*failure))
        .shrink(scheduleOf(settings, trace, false),
                withLastFaultsKept(scheduleOf(settings, trace, true)));
}

Result<SeedSearchResult> searchSeeds(const ProgramSettings& settings, const SearchOptions& options,
                                     const Progress& progress)
{
    const auto deadline = std::chrono::steady_clock::now() + options.seedTime;
    const auto withSeed = [&](std::uint64_t seed) {
        auto seeded = settings;
        seeded.seed = options.keepsSeed ? settings.seed : seed;
        return seeded;
    };
    SeedSearchResult seeds;
    trace::TracePtr failing;
    while (!failing && seeds.tried < options.seeds && !progress.cancelled()
           && (seeds.tried == 0 || std::chrono::steady_clock::now() < deadline)) {
        const auto first = settings.seed + seeds.tried;
        const auto count = std::min<std::size_t>(options.seeds - seeds.tried,
                                                 runsAtOnce(options.threads, settings.nodes));
        progress.report(static_cast<double>(seeds.tried) / options.seeds);
        progress.describe(options.keepsSeed
                              ? "running the scenario unchanged"
                              : fmt::format("trying seeds {} to {}", first, first + count - 1));
        const auto runs = sideBySide(
            count, [&](std::size_t i) { return run(withSeed(first + i), progress.cancelled); });
        for (std::size_t i = 0; i < count && !progress.cancelled(); ++i) {
            if (!runs[i].began) {
                return fail(runs[i].problem);
            }
            ++seeds.tried;
            if (hasViolation(*runs[i].trace) && seeds.failed++ == 0) {
                seeds.seed = withSeed(first + i).seed;
                failing = runs[i].trace;
            }
        }
    }
    if (failing) {
        auto shrunk = shrinkFailure(withSeed(seeds.seed), *failing, options, progress);
        if (!shrunk) {
            return shrunk.error();
        }
        seeds.found = std::move(*shrunk);
    }
    return seeds;
}

} // namespace lightcone::real::programs

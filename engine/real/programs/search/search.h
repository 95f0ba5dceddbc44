#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/core/time.h"
#include "engine/language/plural.h"
#include "engine/trace/trace.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace lightcone::real::programs {

struct ReplayableRun;
struct ProgramSettings;

struct SearchOptions
{
    std::uint32_t seeds = 24; ///< the max number of seeds to try
    bool keepsSeed = false; ///< if true, each of these runs uses the seed of the settings
    std::uint32_t repeats = 8; ///< how often the result is rerun to measure its failure rate
    Duration seedTime = std::chrono::minutes(10); ///< no new seed is started after this time
    /// No new smaller run is started after this time.
    Duration shrinkTime = std::chrono::minutes(3);
    unsigned threads = 0; ///< the number of parallel runs; if 0, as many as the machine can handle
};

struct RunSize
{
    std::size_t nodes = 0;
    std::size_t requests = 0;
    std::size_t faults = 0;

    /// "2 nodes, 1 request, 1 fault"
    [[nodiscard]] std::string text() const
    {
        return language::counted(nodes, "node") + ", " + language::counted(requests, "request")
            + ", " + language::counted(faults, "fault");
    }
};

/// The outcomes of several repeats of one run. An inconclusive run counts as neither passed nor
/// failed.
struct RepeatResult
{
    std::uint32_t runs = 0;
    std::uint32_t passed = 0;
    std::uint32_t failed = 0;
    std::shared_ptr<const ReplayableRun> worst{}; ///< a failed run, if any run failed
};

/// A small run that violates the same rule as a larger run.
struct ShrinkResult
{
    std::string rule{};
    std::string text{}; ///< the text of the violation
    std::string scenario{};
    RunSize before{};
    RunSize after{};
    std::uint32_t repeats = 0; ///< fewer than requested if the work was cancelled
    std::uint32_t failed = 0; ///< how many of the repeats failed
    std::uint32_t runs = 0; ///< the total number of runs that shrinking took
    bool smallest = true; ///< false if time ran out, or the work was cancelled
    /// A run of `scenario` that violated the rule, if any did.
    std::shared_ptr<const ReplayableRun> failing{};

    [[nodiscard]] std::string failureRateText() const
    {
        return repeats == 0 ? "The failure rate was not measured."
                            : "It failed in " + std::to_string(failed) + " of "
                + language::counted(repeats, "run") + ".";
    }
};

struct SeedSearchResult
{
    std::uint32_t tried = 0;
    std::uint32_t failed = 0;
    std::uint64_t seed = 0; ///< the first seed that failed
    std::optional<ShrinkResult> found{};
};

/// Runs the programs ProgramSettings::repeats times, but stops once a run has failed. There is at
/// least one run. If the work is cancelled, the interrupted run is returned as `worst` and is not
/// counted.
RepeatResult repeatRun(const std::shared_ptr<const ProgramSettings>&, const Progress&);

/// Returns true if a finished run has a violation, so that it can be shrunk.
bool hasViolation(const trace::Trace&);

/// Runs the programs with one seed after another until a rule is violated, and shrinks that run.
Result<SeedSearchResult> searchSeeds(const ProgramSettings&, const SearchOptions&, const Progress&);

/// Shrinks a run of these settings that has violated a rule, to fewer nodes, requests and faults,
/// and less time. If the work is cancelled, returns the smallest run so far.
Result<ShrinkResult> shrinkFailure(const ProgramSettings&, const trace::Trace&,
                                   const SearchOptions&, const Progress&);

} // namespace lightcone::real::programs

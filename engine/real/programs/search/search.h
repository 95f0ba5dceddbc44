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
    std::uint32_t seeds = 24; ///< at most so many are tried
    bool keepsSeed = false; ///< each of these runs has the seed of the settings
    std::uint32_t repeats = 8; ///< of the result, to see how often it fails
    Duration seedTime = std::chrono::minutes(10); ///< no new seed is begun after it
    Duration shrinkTime = std::chrono::minutes(3); ///< the same for smaller runs
    unsigned threads = 0; ///< runs at a time; 0: as many as the machine bears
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

/// How the same run has ended several times. A run that proves nothing has neither passed nor
/// failed.
struct RepeatResult
{
    std::uint32_t runs = 0;
    std::uint32_t passed = 0;
    std::uint32_t failed = 0;
    std::shared_ptr<const ReplayableRun> worst{}; ///< one that failed, if any did
};

/// A small run that breaks the same rule as a larger one.
struct ShrinkResult
{
    std::string rule{};
    std::string text{}; ///< of its breach
    std::string scenario{};
    RunSize before{};
    RunSize after{};
    std::uint32_t repeats = 0; ///< fewer than wished if the work was cancelled
    std::uint32_t failed = 0; ///< of the repeats
    std::uint32_t runs = 0; ///< all that shrinking took
    bool smallest = true; ///< false if time ran out, or the work was cancelled
    std::shared_ptr<const ReplayableRun>
        failing{}; ///< a run of the scenario that broke the rule, if any did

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
    std::uint64_t seed = 0; ///< the first that failed
    std::optional<ShrinkResult> found{};
};

/// Runs the programs as often as their settings say, but no further once a run has failed. There is
/// at least one run; if the work is cancelled, it is the worst and is not counted.
RepeatResult repeatRun(const std::shared_ptr<const ProgramSettings>&, const Progress&);

/// Whether a run that is over has anything to shrink.
bool hasViolation(const trace::Trace&);

/// Runs the programs with one seed after another until a rule breaks, and shrinks that run.
Result<SeedSearchResult> searchSeeds(const ProgramSettings&, const SearchOptions&, const Progress&);

/// Shrinks a run of these settings that has broken a rule: fewer nodes, requests and faults, and
/// less time. If the work is cancelled, the result is the smallest run so far.
Result<ShrinkResult> shrinkFailure(const ProgramSettings&, const trace::Trace&,
                                   const SearchOptions&, const Progress&);

} // namespace lightcone::real::programs

#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/analysis/metrics/comparison.h"
#include "engine/analysis/metrics/divergence.h"
#include "engine/explain/compare/aligned_runs.h"
#include "engine/explain/compare/episode_pairs.h"

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace lightcone::explain::compare {

/// What two runs have in common, and where they differ.
struct RunComparison
{
    struct RunSummary
    {
        episodes::EpisodeLog episodeLog{}; ///< of the whole run
        std::vector<analysis::checkers::Check> checks{}; ///< at its end

        // From AlignedRuns::from on:
        analysis::metrics::RunTotals totals{}; ///< without `ofStates`, see measureStates()
        std::uint64_t elections = 0; ///< that were won, and failovers
    };

    AlignedRuns aligned{};
    std::array<RunSummary, 2> sides{};
    EpisodePairs episodes{};
    std::vector<analysis::metrics::Divergence> divergences{};
    std::optional<EventId> firstDifference{}; ///< only for one protocol
};

struct ComparisonOptions
{
    std::optional<Duration> timeout{}; ///< see analysis::requests::Availability
    analysis::metrics::Expectations expectations = analysis::metrics::Expectations::Compared;
};

/// The error says that this was cancelled.
Result<RunComparison> compareRuns(AlignedRuns, const ComparisonOptions& = {}, const Progress& = {});

} // namespace lightcone::explain::compare

#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/analysis/metrics/comparison.h"
#include "engine/analysis/metrics/divergence.h"
#include "engine/explain/compare/aligned_runs.h"
#include "engine/explain/compare/episode_pairs.h"
#include "engine/explain/incidents/incident.h"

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
        episodes::EpisodeLog episodeLog{}; ///< covers the whole run
        std::vector<analysis::checkers::Check> checks{}; ///< the verdicts at the end of the run
        incidents::RunOutline outline{}; ///< covers the whole run

        // These members count from AlignedRuns::from on.
        analysis::metrics::RunTotals totals{}; ///< without `stateMetrics`; see measureStates()
        std::uint64_t elections = 0; ///< the number of won elections and failovers
    };

    AlignedRuns aligned{};
    std::array<RunSummary, 2> sides{};
    EpisodePairs episodes{};
    std::vector<analysis::metrics::Divergence> divergences{};
    std::optional<EventId> firstDifference{}; ///< set only if both runs use the same protocol

    /// Returns the incidents of one side that have an impact, unless the other side has the same.
    [[nodiscard]] std::vector<const incidents::Incident*> ownIncidents(std::size_t side) const;
};

struct ComparisonOptions
{
    std::optional<Duration> timeout{}; ///< see analysis::requests::OutageDetector
    analysis::metrics::ExpectationMode expectations = analysis::metrics::ExpectationMode::Compared;
};

/// Compares the episodes, checks and metrics of two runs. Returns an error if cancelled.
Result<RunComparison> compareRuns(AlignedRuns, const ComparisonOptions& = {}, const Progress& = {});

} // namespace lightcone::explain::compare

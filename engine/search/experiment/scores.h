#pragma once

#include "engine/explain/incidents/impact.h"

#include <array>

namespace lightcone::search::experiment {

/// The metrics by which settings are compared under a fault, the most severe first.
enum class ScoredMetric : std::uint8_t {
    Violations, ///< the invariants that are violated anywhere in the run
    LostWrites,
    StaleReads,
    Errors,
    Outage,
    WriteOutage, ///< the time in which no write succeeded, although reads went on
    Slow, ///< requests that were slow, or are slow and still pending
    P99, ///< over the requests of the range that got a result or are still pending
};
inline constexpr std::array allScoredMetrics{ScoredMetric::Violations, ScoredMetric::LostWrites,
                                             ScoredMetric::StaleReads, ScoredMetric::Errors,
                                             ScoredMetric::Outage,     ScoredMetric::WriteOutage,
                                             ScoredMetric::Slow,       ScoredMetric::P99};

constexpr bool isTimeMetric(ScoredMetric metric)
{
    return metric == ScoredMetric::Outage || metric == ScoredMetric::WriteOutage
        || metric == ScoredMetric::P99;
}

constexpr bool isSafetyMetric(ScoredMetric metric)
{
    return metric <= ScoredMetric::StaleReads;
}

/// What a run does to its clients within a time range.
struct RunScores
{
    explain::incidents::Impact impact{};
    std::size_t violations = 0;
    Duration p99{};
    Instant firstSuccess = Instant::max(); ///< of the whole run
    bool endsInOutage = false;

    /// Returns the metric as a count or in nanoseconds. Less is better.
    [[nodiscard]] std::int64_t valueOf(ScoredMetric) const;
    friend bool operator==(const RunScores&, const RunScores&) = default;
};

/// The run ends at `end`.
RunScores scoresOf(const trace::Trace&, std::size_t violations,
                   const explain::incidents::ImpactRange&, Instant end);

/// Returns by how much the metric is lower in `after`. An outage ends with a response, so times are
/// known only to within `baselineLatency`, and a smaller difference counts as none.
double reductionOf(ScoredMetric, const RunScores& before, const RunScores& after,
                   Duration baselineLatency);

} // namespace lightcone::search::experiment

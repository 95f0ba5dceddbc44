#pragma once

#include "engine/analysis/metrics/outcome_counts.h"

#include <array>

namespace lightcone::explain::incidents {

/// The columns of a cost table, the most severe first.
enum class ImpactMetric : std::uint8_t {
    LostWrites,
    Outage,
    Errors,
    StaleReads,
    Slow,
    Waiting,
    Successes
};
inline constexpr std::array allImpactMetrics{ImpactMetric::LostWrites, ImpactMetric::Outage,
                                             ImpactMetric::Errors,     ImpactMetric::StaleReads,
                                             ImpactMetric::Slow,       ImpactMetric::Waiting,
                                             ImpactMetric::Successes};

/// A time range that includes both bounds, and the latency above which a request counts as slow.
struct ImpactRange
{
    Instant from{};
    Instant to{};
    Duration slowAfter{};
    friend bool operator==(const ImpactRange&, const ImpactRange&) = default;
};

/// The impact on clients within a time range.
struct Impact
{
    analysis::metrics::OutcomeCounts tally{};
    std::uint64_t slow = 0; ///< the number of requests that succeeded, but were slow
    /// The number of slow requests still pending at the end of the range.
    std::uint64_t waiting = 0;
    std::uint64_t staleReads = 0;
    std::uint64_t lostWrites = 0;
    Duration writeOutage{}; ///< the time in which no write succeeded, although reads went on

    /// Returns the metric as a count or in nanoseconds.
    [[nodiscard]] std::int64_t valueOf(ImpactMetric) const;
    friend bool operator==(const Impact&, const Impact&) = default;
};

/// Returns true if a client may still be waiting for the request. Clients of real nodes can vanish.
bool isAwaited(const analysis::requests::RequestTracker&, const analysis::requests::Request&);

/// Measures the impact in the range. `stale` lists the times of stale reads, in order. The run ends
/// at `now`.
Impact impactOf(const trace::Trace&, const analysis::requests::RequestTracker&,
                std::span<const Instant> stale, const ImpactRange&, Instant now);

/// Measures the impact in a run whose requests have not been analysed yet, such as a rerun. The
/// range's slow threshold also applies to outages, and the start-up ends no later than the range
/// begins.
Impact impactOf(const trace::Trace&, const ImpactRange&, Instant now);

} // namespace lightcone::explain::incidents

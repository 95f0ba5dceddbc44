#pragma once

#include "engine/analysis/metrics/outcome_counts.h"

#include <array>

namespace lightcone::explain::incidents {

/// The columns of a cost table, the gravest first.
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

/// A range of time with both its bounds, and the latency above which a request is slow in it.
struct ImpactRange
{
    Instant from{};
    Instant to{};
    Duration slowAfter{};
    friend bool operator==(const ImpactRange&, const ImpactRange&) = default;
};

/// What clients met in a range.
struct Impact
{
    analysis::metrics::OutcomeCounts tally{};
    std::uint64_t slow = 0; ///< of those that succeeded
    std::uint64_t waiting = 0; ///< slow, and not ended at the range's end
    std::uint64_t staleReads = 0;
    std::uint64_t lostWrites = 0;

    /// A count, or nanoseconds.
    [[nodiscard]] std::int64_t valueOf(ImpactMetric) const;
    friend bool operator==(const Impact&, const Impact&) = default;
};

/// Whether a client may still wait for a request. Clients of real nodes can vanish.
bool isAwaited(const analysis::requests::RequestTracker&, const analysis::requests::Request&);

/// `stale` has the instants of stale reads, in order. The run ends at `now`.
Impact impactOf(const trace::Trace&, const analysis::requests::RequestTracker&,
                std::span<const Instant> stale, const ImpactRange&, Instant now);

/// The same for a run that has not been read.
Impact impactOf(const trace::Trace&, const ImpactRange&, Instant now);

} // namespace lightcone::explain::incidents

#pragma once

#include "engine/analysis/requests/requests.h"

#include <span>

namespace lightcone::analysis::metrics {

/// The outcomes of the requests that ended in an interval.
struct OutcomeCounts
{
    std::uint64_t succeeded = 0;
    std::uint64_t failed = 0; ///< the response reported a failure, such as an abort
    std::uint64_t refused = 0;
    std::uint64_t timedOut = 0;
    Duration outage{}; ///< the outage time within the interval

    [[nodiscard]] std::uint64_t errors() const { return failed + refused + timedOut; }
    friend bool operator==(const OutcomeCounts&, const OutcomeCounts&) = default;
};

/// Returns the requests that ended in [from, to], as indices into RequestTracker::all().
std::span<const std::uint32_t> endedBetween(const requests::RequestTracker&, Instant from,
                                            Instant to);

/// `now` is the end of the run. An open outage lasts until then.
OutcomeCounts countOutcomes(const requests::RequestTracker&, Instant from, Instant to, Instant now);

} // namespace lightcone::analysis::metrics

#pragma once

#include "engine/analysis/requests/requests.h"

#include <span>

namespace lightcone::analysis::metrics {

/// What became of the requests that ended in a range of time.
struct OutcomeCounts
{
    std::uint64_t succeeded = 0;
    std::uint64_t failed = 0; ///< answered with a failure, such as an abort
    std::uint64_t refused = 0;
    std::uint64_t timedOut = 0; ///< given up by their clients
    Duration outage{}; ///< the parts of outages that lie in the range

    [[nodiscard]] std::uint64_t errors() const { return failed + refused + timedOut; }
    friend bool operator==(const OutcomeCounts&, const OutcomeCounts&) = default;
};

/// The requests that ended in that range, with both its bounds, as indices of Requests::all().
std::span<const std::uint32_t> endedBetween(const requests::RequestTracker&, Instant from,
                                            Instant to);

/// `now` is the end of the run. An open outage lasts until then.
OutcomeCounts countOutcomes(const requests::RequestTracker&, Instant from, Instant to, Instant now);

} // namespace lightcone::analysis::metrics

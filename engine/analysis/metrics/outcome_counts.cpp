#include "engine/analysis/metrics/outcome_counts.h"

#include <algorithm>

namespace lightcone::analysis::metrics {

std::span<const std::uint32_t> endedBetween(const requests::RequestTracker& requests, Instant from,
                                            Instant to)
{
    const auto endOf = [&](std::uint32_t index) { return requests.all()[index].ended; };
    const auto first = std::ranges::lower_bound(requests.ended(), from, {}, endOf);
    return {first, std::ranges::upper_bound(first, requests.ended().end(), to, {}, endOf)};
}

OutcomeCounts countOutcomes(const requests::RequestTracker& requests, Instant from, Instant to,
                            Instant now)
{
    using requests::Outcome;
    OutcomeCounts tally;
    for (const auto index : endedBetween(requests, from, to)) {
        const auto outcome = requests.all()[index].outcome;
        ++(outcome == Outcome::Succeeded     ? tally.succeeded
               : outcome == Outcome::Failed  ? tally.failed
               : outcome == Outcome::Refused ? tally.refused
                                             : tally.timedOut);
    }
    for (const auto& outage : requests.outages(now)) {
        if (outage.from < to && outage.to > from) {
            tally.outage += std::min(outage.to, to) - std::max(outage.from, from);
        }
    }
    return tally;
}

} // namespace lightcone::analysis::metrics

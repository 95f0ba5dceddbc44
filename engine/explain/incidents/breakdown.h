#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/incidents/impact.h"

namespace lightcone::explain::incidents {

/// One bottleneck, with the part of the waiting time or of the failures that it accounts for.
struct CauseShare
{
    static constexpr std::size_t maxExamples = 6;

    analysis::requests::Bottleneck bottleneck{};
    /// For a failure: how the requests ended. Outcome::Succeeded stands for stale reads.
    analysis::requests::Outcome outcome = analysis::requests::Outcome::Pending;
    std::uint16_t failure = 0; ///< as in Request::failure
    bool isAtLock = false; ///< see RequestBottlenecks::failedAtLock
    std::string response{}; ///< the reason in a refusal whose bottleneck is unknown

    std::int64_t amount = 0; ///< nanoseconds of waiting, or the number of failures
    /// The requests that waited longest for the bottleneck, or that failed first.
    std::vector<analysis::requests::Request> examples{};

    friend bool operator==(const CauseShare& one, const CauseShare& other)
    {
        return one.amount == other.amount && one.bottleneck.isSameResource(other.bottleneck);
    }
};

/// Some of the clients, each of which has waited for one request for at least `wait`.
struct BlockedClients
{
    std::size_t count = 0;
    std::size_t of = 0; ///< all clients that had a request in the range
    Duration wait{};
    friend bool operator==(const BlockedClients&, const BlockedClients&) = default;
};

/// Why the requests of a time range were slow or did not succeed.
struct Breakdown
{
    // These members cover the slow requests that were in progress in the range, whatever their
    // outcome, from their submission to their end.
    Duration total{};
    Duration longestWait{};
    std::vector<CauseShare> waits{}; ///< the largest first; the amounts add up to `total`
    /// Set if single long waits of some clients, outside the outages, are most of `total`.
    std::optional<BlockedClients> blocked{};

    /// The errors and stale reads that ended in the range. The largest group comes first, but the
    /// nodes' own decisions come last.
    std::vector<CauseShare> failures{};
    friend bool operator==(const Breakdown&, const Breakdown&) = default;
};

/// Returns the requests that were in progress in the range, in order of submission.
std::vector<const analysis::requests::Request*>
requestsInProgress(const analysis::requests::RequestTracker&, const ImpactRange&);

/// `outage` is the outage time in the range. The run ends at `now`.
Breakdown breakdownOf(const analysis::requests::RequestAnalysis&, const ImpactRange&,
                      Duration outage, Instant now);

} // namespace lightcone::explain::incidents

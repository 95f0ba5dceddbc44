#pragma once

#include "engine/core/bytes.h"
#include "engine/node/admission.h"
#include "engine/node/backlog.h"
#include "engine/node/deadline.h"
#include "engine/node/effects.h"
#include "engine/node/payload.h"

#include <boost/unordered/unordered_flat_map.hpp>

#include <map>
#include <optional>

namespace lightcone::real::cluster {

/// A request that the host has read, and has not passed to the protocol yet.
struct IncomingRequest
{
    RequestId id{};
    node::PayloadPtr body{};
    Bytes encoded{};
    Instant begun{}; ///< when the client began the operation, as far as known
    node::Deadline deadline{}; ///< on the host's monotonic clock
    Duration queueDelay{}; ///< see RequestTimes
};

/// The admission control of a real node. A new request waits here while node::Backlog does not
/// expect it to finish in time, and is shed when its delay exceeds the limit of node::Admission.
/// A request without a deadline and the retry of an admitted request always pass. Reads no clock.
class AdmissionQueue
{
public:
    /// The backlog's estimate starts from a single request, and is pessimistic while the cluster
    /// has spare capacity. So until the node is overloaded, this many requests need not fit.
    static constexpr std::size_t initialWindow = 64;

    /// `clientTimeout` is the default time for which clients of this cluster wait for one attempt.
    explicit AdmissionQueue(Duration clientTimeout)
        : m_clientTimeout(clientTimeout)
    {
    }

    struct Decision
    {
        IncomingRequest request;
        bool isAdmitted = false; ///< false if the request is shed
    };

    /// Decides on a request that has just been read. Returns nullopt if the request waits.
    std::optional<Decision> offer(Instant now, IncomingRequest);

    /// Decides on the next waiting request, if possible. Call this after replies and at nextDue().
    std::optional<Decision> poll(Instant now);
    [[nodiscard]] std::optional<Instant> nextDue() const;

    /// Call this when a reply leaves.
    void recordAnswer(Instant now, RequestId, node::Answer);

    /// Returns true if the protocol works on the request, or has completed it. The node's memory of
    /// that is bounded, and ends with a restart.
    [[nodiscard]] bool hasStarted(RequestId) const;

    /// Returns the number of requests that wait here or are in the protocol's backlog.
    [[nodiscard]] std::size_t pendingCount() const { return m_waiting.size() + m_backlog.size(); }

private:
    [[nodiscard]] Duration timeoutOf(const IncomingRequest&) const;
    [[nodiscard]] bool hasRoomFor(Instant now, const IncomingRequest&) const;
    [[nodiscard]] bool isNeededRetry(Instant now, const IncomingRequest&) const;
    void advancePeriod(Instant now);
    Decision admit(Instant now, IncomingRequest);
    Decision shed(Instant now, IncomingRequest);

    Duration m_clientTimeout;
    node::Admission m_admission;
    node::Backlog m_backlog;
    std::multimap<Instant, IncomingRequest> m_waiting; ///< by the time at which each is shed
    /// For each client, the sequence number of its newest completed request.
    boost::unordered_flat_map<std::uint32_t, std::uint32_t> m_newestCompleted;
    Instant m_nextProbe{};
    // The completed requests of the current period and of the period before it:
    Instant m_periodEnd{};
    std::size_t m_completed = 0;
    std::size_t m_completedBefore = 0;
};

} // namespace lightcone::real::cluster

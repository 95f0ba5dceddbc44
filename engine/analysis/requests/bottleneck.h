#pragma once

#include "engine/analysis/requests/conditions.h"
#include "engine/analysis/requests/path.h"

#include <string>

namespace lightcone::analysis::requests {

/// The resource or root cause at the end of a chain of waits. For example, if a coordinator waits
/// for a vote that is queued for its own CPU, the bottleneck is that CPU.
struct Bottleneck
{
    enum class Kind : std::uint8_t {
        Unknown,
        RootCauses, ///< the root causes in `cause`
        Cpu, ///< `cause` is set if the CPU's queue has overflowed
        Uplink,
        Link, ///< the bandwidth from `node` to `peer`
        Network, ///< messages in flight, without a fault or a queue
        Disk, ///< syncs at the disk's normal speed
        Lock,
        Work, ///< the node worked on the request
        Queue, ///< the node worked on other requests
        Wait, ///< the only wait in `cause`, for which nothing is known to have gone wrong
        Retry, ///< `node` is unset for clients
        ClientQueue,
        /// No real node had read the request yet, while `node` was down or paused. The trace does
        /// not show where the client waited.
        Unread,
    };

    Kind kind = Kind::Unknown;
    NodeId node{};
    NodeId peer{};
    CausePtr cause{};
    std::string key{}; ///< the key of a lock; empty if unknown

    /// Returns true if both name the same resource, apart from `key`. The links of one fault count
    /// as one resource, and so do the faults of one link.
    [[nodiscard]] bool isSameResource(const Bottleneck&) const;

    /// Adds the links and peers of a bottleneck with the same resource.
    void merge(const Bottleneck&);

    /// Returns true if a node chose this outcome by itself, as when a payment is declined.
    [[nodiscard]] bool isDecision() const
    {
        return kind == Kind::Wait && cause->waits.front().kind == node::MarkKind::Infers;
    }
};

/// Where a request's time went, and why the request did not succeed.
struct RequestBottlenecks
{
    struct Share
    {
        Bottleneck bottleneck{};
        Duration time{};
    };
    std::vector<Share> waits{}; ///< the largest first; the times add up to the latency
    Bottleneck failure{}; ///< for a request that timed out, its largest wait at the cluster
    bool failedAtLock = false; ///< true if `failure` kept a lock from the request
};

/// `failure` is RequestImpact::failure.
RequestBottlenecks bottlenecksOf(const CriticalPath&, const CausePtr& failure, bool hasTimedOut,
                                 const trace::Trace&, const FaultConditions&);

} // namespace lightcone::analysis::requests

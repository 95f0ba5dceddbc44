#pragma once

#include "engine/node/hosted.h"
#include "engine/sim/chaos.h"
#include "engine/sim/simulation.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

/// Two checks of progress, for any protocol. Three clients with the default settings repeat the
/// plan's requests throughout a random run, and one member is far from the others.
///
/// 1. The faults stop changing; cuts, crashes and pauses may remain. If a fresh client that is sent
///    straight to some node is served, each client that reaches that node is served within a bound.
/// 2. After healing, each restarted node serves again within a bound. Then all clients are served.
namespace lightcone::test {

/// A cluster some time after a node was restarted.
struct Rejoin
{
    const sim::Simulation& then; ///< right after the restart
    const sim::Simulation& now;
    NodeId node;

    /// Returns the response that a fresh client gets now if it sends the request only to `to`.
    /// Returns nullptr unless the request is executed.
    [[nodiscard]] node::PayloadPtr replyOf(NodeId to, const node::PayloadPtr& request) const;

    /// Whether this numeric field of the node's state exceeds the value that any node had at the
    /// restart.
    [[nodiscard]] bool hasPassedAll(std::string_view field) const;

    template <class P>
    [[nodiscard]] const P& machine(NodeId id) const
    {
        return node::machineOf<P>(*now.sights()[id.value - 1].node);
    }
};

struct ProgressPlan
{
    const node::Protocol* protocol = nullptr;
    std::string parameters{}; ///< "nodes=3 preVote=false"
    std::vector<node::PayloadPtr> requests{}; ///< each request is checked separately

    /// Whether a client with this reply counts as served. If not set, every executed request
    /// counts.
    std::function<bool(const node::Payload& reply)> succeeded{};
    std::function<bool(const Rejoin&)> servesAgain{};

    /// The bound of the first check. A request that no node serves can use up half of the bound
    /// first.
    Duration answeredWithin = std::chrono::seconds(10);
    Duration servesWithin = std::chrono::seconds(3); ///< the bound of the second check

    /// Clocks drift by up to a fifth and are never set, so leases need leaseDriftBound=1.5.
    sim::ChaosSettings chaos{.mostSkew = Duration::zero()};
};

/// Returns the first problem in these seeds, with the actions of its run. Invariants are checked
/// too.
std::optional<std::string> findStall(const ProgressPlan&, std::uint64_t seeds);

/// Fails the test on a problem. LIGHTCONE_SEEDS and LIGHTCONE_SEED choose the seeds. The longest
/// waits become properties of the test.
void checkProgress(const ProgressPlan&, std::uint64_t seeds);

} // namespace lightcone::test

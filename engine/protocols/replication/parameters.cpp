#include "engine/protocols/replication/parameters.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::protocols::replication {
namespace {

Result<void> validateTimes(const Parameters& parameters)
{
    if (parameters.suspectAfter <= parameters.heartbeat) {
        return fail(fmt::format(
            "suspectAfter: expected more than the heartbeat ({}), or healthy nodes are suspected",
            toText(parameters.heartbeat)));
    }
    if (parameters.lease <= parameters.heartbeat) {
        return fail(fmt::format("lease: expected more than the heartbeat ({}), or the lease "
                                "expires before it is renewed",
                                toText(parameters.heartbeat)));
    }
    return {};
}

} // namespace

Result<void> validate(const Parameters& parameters)
{
    if (parameters.strategy == Strategy::Quorum && parameters.n > parameters.nodes) {
        return fail(fmt::format("n: expected a number from 1 to nodes ({}), found {}",
                                parameters.nodes, parameters.n));
    }
    if (isSemiSync(parameters) && !parameters.fallBack && parameters.k >= parameters.nodes) {
        return fail(fmt::format("k: expected at most the number of backups ({}) or fallBack=true, "
                                "found {}, so no write would ever be acknowledged",
                                parameters.nodes - 1, parameters.k));
    }
    return validateTimes(parameters);
}

std::vector<NodeId> replicasOf(const Parameters& parameters)
{
    std::vector<NodeId> replicas;
    for (std::uint32_t number = 1; number <= parameters.nodes; ++number) {
        replicas.emplace_back(number);
    }
    return replicas;
}

bool isSemiSync(const Parameters& parameters)
{
    return parameters.strategy == Strategy::PrimaryBackup
        && parameters.acknowledge == Acknowledge::SemiSync;
}

bool isSynchronous(const Parameters& parameters)
{
    return parameters.strategy == Strategy::Chain
        || (parameters.strategy == Strategy::PrimaryBackup
            && parameters.acknowledge == Acknowledge::Sync);
}

std::uint32_t minCopiesOf(const Parameters& parameters)
{
    if (!isSynchronous(parameters)) {
        return isSemiSync(parameters) && !parameters.fallBack ? parameters.k + 1 : 1;
    }
    if (parameters.minCopies != 0) {
        return parameters.minCopies;
    }
    // A pair of nodes that needed two copies would not survive any failure.
    return parameters.nodes >= 3 ? 2 : 1;
}

Duration longestLease(const Parameters& parameters)
{
    return Duration(static_cast<std::int64_t>(static_cast<double>(parameters.lease.count())
                                              * parameters.leaseDriftBound));
}

Duration stallTime(const Parameters& parameters)
{
    const auto noticed =
        std::max(parameters.suspectAfter, longestLease(parameters)) + 3 * parameters.heartbeat;
    return std::max(parameters.dropAfter, noticed);
}

std::uint32_t readQuorum(const Parameters& parameters)
{
    return parameters.mistake == Mistake::WeakQuorums
        ? std::max(1U, std::min(parameters.r, parameters.n - parameters.w))
        : parameters.r;
}

bool hasStrictQuorums(const Parameters& parameters)
{
    return parameters.strategy == Strategy::Quorum && !parameters.sloppy
        && parameters.r + parameters.w > parameters.n;
}

} // namespace lightcone::protocols::replication

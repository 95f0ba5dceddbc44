#pragma once

#include "engine/real/systems/postgres/state.h"
#include "engine/real/systems/probe.h"

#include <memory>
#include <set>
#include <span>

namespace lightcone::real::systems::postgres {

/// Reading::evidence of our own primary.
struct PrimaryEvidence
{
    std::uint64_t timeline = 0;
    std::map<std::int64_t, std::int64_t> writes{}; ///< the newest number of each session
};

/// Reading::evidence of a shard. `prepared` was read before the rest, which is of one snapshot.
struct ShardEvidence
{
    std::set<TransactionId> prepared{};
    std::vector<TransactionId> committed{}; ///< at least those since the last poll
    std::int64_t money = 0;
    std::int64_t accounts = 0;
};

enum class ProbeTarget : std::uint8_t { Foreign, Replica, Shard };

std::unique_ptr<Probe> serverProbe(IoLoop&, const ConnectionConfig&, MemberResolver, ProbeTarget);

/// See System::unwatched().
std::string unwatchedStreams(NodeId, std::span<const describe::Value> newest);

/// Sets what only the others know: its sources, its lag, and whether it strays. See
/// System::among().
void completeFromPeers(State&, std::span<const describe::Value> newest);

} // namespace lightcone::real::systems::postgres

#pragma once

#include "engine/real/systems/postgres/state.h"
#include "engine/real/systems/probe.h"

#include <memory>
#include <set>
#include <span>

namespace lightcone::real::systems::postgres {

/// The MemberStatus::evidence of a primary that Lightcone started.
struct PrimaryEvidence
{
    std::uint64_t timeline = 0;
    std::map<std::int64_t, std::int64_t> writes{}; ///< the number of each session's newest write
};

/// The MemberStatus::evidence of a shard. `prepared` is read first, and the other members come from
/// one later snapshot.
struct ShardEvidence
{
    std::set<TransactionId> prepared{};
    std::vector<TransactionId> committed{}; ///< at least the commits since the last poll
    std::int64_t money = 0;
    std::int64_t accounts = 0;
};

enum class ProbeTarget : std::uint8_t { Foreign, Replica, Shard };

std::unique_ptr<Probe> serverProbe(IoLoop&, const ConnectionConfig&, MemberResolver, ProbeTarget);

/// See System::unwatchedPeers().
std::string unwatchedStreams(NodeId, std::span<const describe::Value> newest);

/// Sets the fields that depend on the other members' states: `sources`, the lag and `strays`. See
/// System::completeState().
void completeFromPeers(State&, std::span<const describe::Value> newest);

} // namespace lightcone::real::systems::postgres

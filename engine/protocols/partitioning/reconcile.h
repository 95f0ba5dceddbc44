#pragma once

#include "engine/node/rescue.h"
#include "engine/protocols/partitioning/partitioning.h"

#include <vector>

/// After an operator has restored a disk from a backup, the map and the storage nodes may disagree
/// about who owns each shard. A restored map service learns from the storage nodes, and a restored
/// storage node follows the map.
namespace lightcone::protocols::partitioning {

/// What one node knows about the owners of shards.
struct Ownership
{
    Epoch maxEpoch = 0;
    ShardId maxShard = 0;
    Places places{}; ///< a storage node's entries may overlap; the higher epoch wins
    std::vector<Change> moves{}; ///< the moves that a storage node has begun and not finished
};
BOOST_DESCRIBE_STRUCT(Ownership, (), (maxEpoch, maxShard, places, moves))

Ownership ownershipKnownTo(const Partitioning&);

/// See node::Reconciling.
node::Opening reconcileShards(const node::Node& stored, const node::Positions& peers);

} // namespace lightcone::protocols::partitioning

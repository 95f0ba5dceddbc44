#pragma once

#include "engine/node/rescue.h"
#include "engine/protocols/partitioning/partitioning.h"

#include <vector>

/// After an operator has accepted an older copy of a disk, the map and the storage nodes may
/// disagree about who owns what. An older map learns from the storage nodes, and an older storage
/// node follows the map.
namespace lightcone::protocols::partitioning {

/// What one member knows of the owners of shards.
struct Ownership
{
    Epoch maxEpoch = 0;
    ShardId maxShard = 0;
    Places places{}; ///< those of a storage node may overlap; the higher epoch counts
    std::vector<Change> moves{}; ///< that a storage node has begun, and not finished
};
BOOST_DESCRIBE_STRUCT(Ownership, (), (maxEpoch, maxShard, places, moves))

Ownership ownershipKnownTo(const Partitioning&);

/// See node::Reconciling.
node::Opening reconcileShards(const node::Node& stored, const node::Positions& peers);

} // namespace lightcone::protocols::partitioning

#pragma once

#include "engine/node/marks.h"
#include "engine/protocols/partitioning/keyspace.h"

/// The subjects of this protocol's marks.
namespace lightcone::protocols::partitioning::subjects {

/// Subject for why the map service plans to move or merge the shard.
inline node::Subject plan(ShardId shard)
{
    return {"plan", shard};
}

inline node::Subject change(Epoch number)
{
    return {"change", number};
}

/// Subject for the transfer of a move's pieces.
inline node::Subject copy(Epoch number)
{
    return {"copy", number};
}

/// Subject for why the storage node has no lease or, on the map service, why it is granted none.
inline node::Subject lease(NodeId store)
{
    return {"lease", store.value};
}

} // namespace lightcone::protocols::partitioning::subjects

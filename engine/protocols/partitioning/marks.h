#pragma once

#include "engine/node/marks.h"
#include "engine/protocols/partitioning/keyspace.h"

/// The subjects of this protocol's marks.
namespace lightcone::protocols::partitioning::subjects {

/// Why the map service wants to move or merge the shard.
inline node::Subject plan(ShardId shard)
{
    return {"plan", shard};
}

inline node::Subject change(Epoch number)
{
    return {"change", number};
}

/// The pieces of a move.
inline node::Subject copy(Epoch number)
{
    return {"copy", number};
}

/// Why the storage node has no lease; on the map service, why it gets none.
inline node::Subject lease(NodeId store)
{
    return {"lease", store.value};
}

} // namespace lightcone::protocols::partitioning::subjects

#pragma once

#include "engine/node/marks.h"
#include "engine/protocols/replication/entry.h"

/// The subjects of this protocol's marks, other than requests. A mark records what a node waits
/// for, and why: see node/marks.h.
namespace lightcone::protocols::replication::subject {

constexpr node::Subject leader{"leader", 0}; ///< why a primary or head lost its role
constexpr node::Subject admission{"admission", 0}; ///< why this node is outside the view
constexpr node::Subject stall{"stall", 0}; ///< why this node requests another view
constexpr node::Subject hints{"hints", 0}; ///< why this node began to keep hints

/// Subject for why the node has no lease.
constexpr node::Subject lease(NodeId node)
{
    return {"lease", node.value};
}

/// Subject for why a primary, head or tail does not serve. The mark is read only while the node
/// does not serve, so it need not be ended.
constexpr node::Subject service(NodeId node)
{
    return {"service", node.value};
}

/// Subject for why the monitor decided on the view.
constexpr node::Subject view(Epoch epoch)
{
    return {"view", epoch};
}

/// Subject for a write on a chain node behind the head.
constexpr node::Subject write(Index index)
{
    return {"write", index};
}

/// Subject for why a coordinator expects no response from the node.
constexpr node::Subject suspect(NodeId node)
{
    return {"suspect", node.value};
}

/// Subject for why a quorum operation needs fallback nodes.
constexpr node::Subject operation(std::uint64_t number)
{
    return {"operation", number};
}

} // namespace lightcone::protocols::replication::subject

/// The subjects of the rounds that the card describes.
namespace lightcone::protocols::replication::rounds {

constexpr node::Subject copies(Index index)
{
    return {"copies", index};
}

constexpr node::Subject seal(Epoch epoch)
{
    return {"seal", epoch};
}

constexpr node::Subject read(std::uint64_t operation)
{
    return {"readQuorum", operation};
}

/// The read with which a write finds the versions that it replaces.
constexpr node::Subject lookup(std::uint64_t operation)
{
    return {"lookup", operation};
}

constexpr node::Subject write(std::uint64_t operation)
{
    return {"writeQuorum", operation};
}

} // namespace lightcone::protocols::replication::rounds

#pragma once

#include "engine/node/marks.h"
#include "engine/protocols/replication/entry.h"

/// What marks are about, besides requests.
namespace lightcone::protocols::replication::subject {

constexpr node::Subject leader{"leader", 0}; ///< why a primary or head lost its role
constexpr node::Subject admission{"admission", 0}; ///< why this node is outside the view
constexpr node::Subject stall{"stall", 0}; ///< why this node asks for another view
constexpr node::Subject hints{"hints", 0}; ///< why this node began to keep hints

/// Why the node has no lease.
constexpr node::Subject lease(NodeId node)
{
    return {"lease", node.value};
}

/// Why a primary, head or tail does not serve. It is read only while that is so, and never ends.
constexpr node::Subject service(NodeId node)
{
    return {"service", node.value};
}

/// Why the monitor decided on the view.
constexpr node::Subject view(Epoch epoch)
{
    return {"view", epoch};
}

/// A write behind the head of a chain.
constexpr node::Subject write(Index index)
{
    return {"write", index};
}

/// Why a coordinator expects no answer from the node.
constexpr node::Subject suspect(NodeId node)
{
    return {"suspect", node.value};
}

/// Why a quorum operation needs stand-ins.
constexpr node::Subject operation(std::uint64_t number)
{
    return {"operation", number};
}

} // namespace lightcone::protocols::replication::subject

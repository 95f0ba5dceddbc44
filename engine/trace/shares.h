#pragma once

#include "engine/core/ids.h"
#include "engine/describe/shape.h"
#include "engine/trace/state.h"

#include <map>
#include <string>

namespace lightcone::trace {

/// Returns the path of the nodes' shares in a state of the given shape, such as "backends.share": a
/// map from nodes to records that have a field with Facet::Share. Returns an empty path if there is
/// no such map.
std::string shareFieldPath(const describe::ShapePtr& state);

/// Returns each node's share, from 0 to 1, according to the states of running nodes. If several
/// nodes report a share, the mean is used. States whose shares are all zero are ignored.
std::map<NodeId, double> sharesOf(const ClusterState&);

} // namespace lightcone::trace

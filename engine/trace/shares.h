#pragma once

#include "engine/core/ids.h"
#include "engine/describe/shape.h"
#include "engine/trace/state.h"

#include <map>
#include <string>

namespace lightcone::trace {

/// The path to the nodes' shares in a state of that shape: a map from nodes to records with a field
/// of Facet::Share, such as "backends.share". Empty if there is none.
std::string shareFieldPath(const describe::ShapePtr& state);

/// Each node's share from 0 to 1, according to the states of running nodes; the mean if several
/// report it. States whose shares are all zero are ignored.
std::map<NodeId, double> sharesOf(const ClusterState&);

} // namespace lightcone::trace

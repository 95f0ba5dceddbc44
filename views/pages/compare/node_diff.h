#pragma once

#include "engine/describe/diff.h"
#include "engine/trace/state.h"

#include <vector>

namespace lightcone::pages::compare {

/// The differences of one node between two moments or runs.
struct NodeDiff
{
    NodeId node;
    trace::Life one = trace::Life::NotStarted;
    trace::Life other = trace::Life::NotStarted;
    std::vector<describe::Change> changes;
};

/// Returns the differences for each node. Omits nodes that are equal, or that only one side has.
std::vector<NodeDiff> diffOf(const trace::ClusterState& one, const trace::ClusterState& other);

} // namespace lightcone::pages::compare

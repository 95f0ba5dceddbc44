#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/describe/text.h"
#include "engine/node/protocol.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/sim/simulation.h"

#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// What names and queries refer to at one moment of a run. Without a cluster, only their syntax and
/// names are checked; roles and queries select no node yet.
struct BindingContext
{
    const Plan* plan = nullptr;
    const analysis::query::ClusterView* cluster = nullptr;
    const sim::Simulation* world = nullptr; ///< for messages that are named by their type
    std::span<const NodeId> except{}; ///< no role or query selects these
};

/// The action that a line's act stands for.
Result<sim::Action> actionOf(const Act&, const BindingContext&);

/// The node or client that is meant; none without a cluster, if it depends on the nodes' states.
Result<NodeId> nodeOf(const NodeReference&, const BindingContext&);

/// The request that these words stand for: "put x 1".
Result<node::PayloadPtr> requestOf(const SourceText& words, const Plan&);
Result<node::PayloadPtr> requestOf(const SourceText& words, const node::Protocol&,
                                   const describe::NodeNames&);

} // namespace lightcone::scenario::parser

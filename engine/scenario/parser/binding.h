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

/// The context in which names and queries are resolved at one moment of a run. Without `cluster`,
/// only syntax and names are checked, and roles and queries select no node.
struct BindingContext
{
    const Plan* plan = nullptr;
    const analysis::query::ClusterView* cluster = nullptr;
    const sim::Simulation* world = nullptr; ///< resolves messages that are named by their type
    std::span<const NodeId> except{}; ///< nodes that no role or query may select
};

/// Resolves a line's act to a simulator action.
Result<sim::Action> actionOf(const Act&, const BindingContext&);

/// Resolves a reference to a node or client. Without a cluster, the id is unset if it depends on
/// the nodes' states.
Result<NodeId> nodeOf(const NodeReference&, const BindingContext&);

/// Parses a request, such as "put x 1".
Result<node::PayloadPtr> requestOf(const SourceText& words, const Plan&);
Result<node::PayloadPtr> requestOf(const SourceText& words, const node::Protocol&,
                                   const describe::NodeNames&);

} // namespace lightcone::scenario::parser

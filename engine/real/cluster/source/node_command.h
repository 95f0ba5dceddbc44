#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/real/cluster/wire/fault.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/actions.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// A scenario line, translated into a command for real nodes.
struct NodeCommand
{
    enum class Kind { Fault, Crash, Restart, Request, Load };
    Kind kind = Kind::Fault;
    std::vector<NodeId> targets{}; ///< the nodes that must receive the command
    bool anyone = false; ///< true if reaching one of the targets is enough
    Fault fault{};
    node::PayloadPtr request{};
    NodeId only{}; ///< for a request, the only node to ask
};

/// Converts the action into a command. The error explains why the action cannot be applied to real
/// nodes.
Result<NodeCommand> nodeCommandOf(const sim::Action&, const scenario::parser::Plan&);

/// Splits a change of all links of a node into one action for each link, because the wire has no
/// such fault. Any other action is returned unchanged.
std::vector<sim::Action> splitIntoLinks(const sim::Action&, const scenario::parser::Plan&);

} // namespace lightcone::real::cluster

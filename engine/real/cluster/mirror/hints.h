#pragma once

#include "engine/real/cluster/mirror/input.h"

#include <optional>
#include <string>

namespace lightcone::real::cluster::mirror {

/// Information that the explorer has about a node beyond the node's input log. The mirror gets a
/// hint as a Remarked input with a node.
struct NodeHint
{
    enum class Kind : std::uint8_t {
        NewProcess, ///< the node's next checkpoint comes from another process
        EarlierAct, ///< `text` is the line of an action that preceded the node's checkpoint
        OwnAct, ///< `text` is the line of a fault that the explorer has sent to the node
        Removed, ///< the node's peers report that an operator has removed the node
        Timeouts, ///< `text` has the deadlines of PartBegan::requests; the node is arbitrary
    };
    Kind kind = Kind::NewProcess;
    std::string text{};

    [[nodiscard]] Remarked toRemark() const;
    [[nodiscard]] static std::optional<NodeHint> fromInput(const Input&);
};

} // namespace lightcone::real::cluster::mirror

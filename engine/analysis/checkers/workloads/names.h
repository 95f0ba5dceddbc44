#pragma once

#include "engine/core/ids.h"
#include "engine/trace/parsed_number.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// The names of a run's programs. Node ids always count from 1, regardless of the names.
struct ProgramNames
{
    /// The number in the first name; 0 gives n0, as with Maelstrom's --node-count.
    std::uint32_t first = 1;
    std::vector<std::string> custom{}; ///< explicit names, used for the processes of a history file

    [[nodiscard]] std::string nameOf(NodeId node) const
    {
        return node.value - 1 < custom.size() ? custom[node.value - 1]
                                              : "n" + std::to_string(node.value - 1 + first);
    }

    /// Returns the id of the node with that name in a cluster of `nodes` nodes, or nullopt if there
    /// is no such node.
    [[nodiscard]] std::optional<NodeId> find(std::string_view name, std::uint32_t nodes) const
    {
        if (name.size() < 2 || name.front() != 'n' || (name[1] == '0' && name.size() > 2)) {
            return std::nullopt;
        }
        const auto number = trace::parsedNumber<std::uint32_t>(name.substr(1));
        const bool known = number && *number >= first && *number - first < nodes;
        return known ? std::optional(NodeId(*number - first + 1)) : std::nullopt;
    }
};

} // namespace lightcone::analysis::checkers

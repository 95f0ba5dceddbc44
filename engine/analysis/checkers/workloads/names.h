#pragma once

#include "engine/core/ids.h"
#include "engine/trace/parsed_number.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::checkers {

/// What the programs of a run are called. Their ids count from 1, whatever their names are.
struct ProgramNames
{
    std::uint32_t first = 1; ///< 0: from n0, as with Maelstrom's --node-count
    std::vector<std::string> custom{}; ///< other names: a history file knows only processes

    [[nodiscard]] std::string nameOf(NodeId node) const
    {
        return node.value - 1 < custom.size() ? custom[node.value - 1]
                                              : "n" + std::to_string(node.value - 1 + first);
    }

    /// The node of that name among so many.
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

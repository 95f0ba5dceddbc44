#pragma once

#include "engine/analysis/checkers/raft/fact.h"

#include <string>

namespace lightcone::analysis::checkers::raft {

constexpr NodeId n1(1);
constexpr NodeId n2(2);
constexpr NodeId n3(3);

inline std::string nameInTests(NodeId node)
{
    return "n" + std::to_string(node.value);
}

inline NodeFact takes(NodeId node, Role role, std::uint64_t term)
{
    return {.node = node, .term = term, .role = role};
}

inline NodeFact does(NodeId node, Action action, NodeId peer = {},
                     std::optional<std::uint64_t> ballot = {})
{
    return {.node = node, .action = action, .peer = peer, .ballot = ballot};
}

} // namespace lightcone::analysis::checkers::raft

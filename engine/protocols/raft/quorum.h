#pragma once

#include "engine/protocols/raft/command.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <cstdint>

namespace lightcone::protocols::raft {

/// Returns the largest value that a majority of the nodes has reached, or 0 if there are no nodes.
/// For the match indexes 7, 5 and 2, the result is 5.
template <class Function>
std::uint64_t majorityValue(const NodeSet& nodes, const Function& reachedBy)
{
    boost::container::small_vector<std::uint64_t, 8> reached(nodes.size() / 2 + 1, 0);
    for (const auto node : nodes) {
        // Keeps the largest values sorted, without data-dependent branches.
        std::uint64_t number = reachedBy(node);
        for (auto& larger : reached) {
            const auto smaller = std::min(number, larger);
            larger = std::max(number, larger);
            number = smaller;
        }
    }
    return reached.back();
}

/// Returns the largest value that a majority of the configuration's voters has reached. In joint
/// consensus, both majorities must have reached the value (§4.3).
template <class Function>
std::uint64_t quorumValue(const Configuration& configuration, const Function& reachedBy)
{
    const auto byNew = majorityValue(configuration.voters, reachedBy);
    return configuration.joint()
        ? std::min(byNew, majorityValue(configuration.oldVoters, reachedBy))
        : byNew;
}

inline bool isMajority(const Configuration& configuration, const NodeSet& nodes)
{
    return quorumValue(configuration, [&](NodeId node) { return nodes.contains(node) ? 1U : 0U; })
        == 1;
}

} // namespace lightcone::protocols::raft

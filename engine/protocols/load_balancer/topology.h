#pragma once

#include "engine/protocols/load_balancer/hashing.h"
#include "engine/protocols/load_balancer/parameters.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::protocols::load_balancer {

enum class Tier : std::uint8_t { Agents, Balancers, Backends };

/// The role and region of each node, from the parameters: agents first, then balancers, then
/// backends.
struct Topology
{
    std::vector<NodeId> agents;
    std::vector<NodeId> balancers;
    std::vector<NodeId> backends;
    std::vector<std::uint32_t> weights; ///< the initial weights of the backends
    std::vector<std::string> regions; ///< each once; agents and balancers are distributed over them
    Ring ring; ///< empty if the algorithm needs none

    /// The parameters must be valid.
    explicit Topology(const Parameters&);

    [[nodiscard]] Tier tierOf(NodeId node) const;

    /// Its index within its tier, from 0.
    [[nodiscard]] std::size_t indexInTier(NodeId node) const;

    /// "a1", "lb1", "b1".
    [[nodiscard]] std::string nameOf(NodeId node) const;

    /// The agent that receives a client's requests.
    [[nodiscard]] NodeId homeAgentOf(NodeId client) const;

    /// The index of a node's region; 0 without regions.
    [[nodiscard]] std::size_t regionOf(NodeId node) const;

    /// All regions by their distance from that one, itself first; ties in the listed order.
    [[nodiscard]] const std::vector<std::size_t>& regionsByDistance(std::size_t region) const
    {
        return m_nearest[region];
    }

private:
    void assignRegions(const Parameters&);

    std::vector<std::size_t> m_backendRegions;
    std::vector<std::vector<std::size_t>> m_nearest;
};

} // namespace lightcone::protocols::load_balancer

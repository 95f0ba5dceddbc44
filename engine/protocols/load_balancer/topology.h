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

/// The role and region of each node, derived from the parameters. Node ids are assigned to agents
/// first, then to balancers, then to backends.
struct Topology
{
    std::vector<NodeId> agents;
    std::vector<NodeId> balancers;
    std::vector<NodeId> backends;
    std::vector<std::uint32_t> weights; ///< the initial weights of the backends
    std::vector<std::string> regions; ///< distinct names; agents and balancers are spread over them
    Ring ring; ///< empty if the algorithm needs no ring

    /// The parameters must be valid.
    explicit Topology(const Parameters&);

    [[nodiscard]] Tier tierOf(NodeId node) const;

    /// Returns the node's index within its tier, from 0.
    [[nodiscard]] std::size_t indexInTier(NodeId node) const;

    /// Returns the node's name, such as "a1", "lb1" or "b1".
    [[nodiscard]] std::string nameOf(NodeId node) const;

    /// Returns the agent that normally receives the client's requests.
    [[nodiscard]] NodeId homeAgentOf(NodeId client) const;

    /// Returns the index of the node's region, or 0 if there are no regions.
    [[nodiscard]] std::size_t regionOf(NodeId node) const;

    /// Returns all regions by increasing distance from `region`, which comes first. Ties keep the
    /// listed order.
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

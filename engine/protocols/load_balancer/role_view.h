#pragma once

#include "engine/protocols/load_balancer/load_balancer.h"

namespace lightcone::protocols::load_balancer {

/// Up to this many open requests never count as overload.
constexpr std::uint64_t fewOpenRequests = 16;

/// The base class of the roles. A role is a temporary object that wraps a node for one call. Each
/// role's header lists the node's fields that the role uses.
class RoleView
{
public:
    using Moment = node::Moment;
    using Out = LoadBalancer::Out;

    explicit RoleView(LoadBalancer& node)
        : m_node(node)
    {
    }

protected:
    [[nodiscard]] NodeId self() const { return m_node.self(); }
    [[nodiscard]] const Parameters& parameters() const { return m_node.parameters(); }
    /// Concurrency limits need active health checks, which raise them again.
    [[nodiscard]] bool limitsBackends() const { return parameters().unhealthyAfter != 0; }
    [[nodiscard]] bool hasBug(Mistake mistake) const { return parameters().mistake == mistake; }
    [[nodiscard]] Tier tier() const { return m_node.tier(); }

    LoadBalancer& m_node;
    const Topology& m_topology = m_node.topology();
};

} // namespace lightcone::protocols::load_balancer

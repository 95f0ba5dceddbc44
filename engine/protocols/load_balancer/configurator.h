#pragma once

#include "engine/protocols/load_balancer/role_view.h"

namespace lightcone::protocols::load_balancer {

/// Applies operators' changes (weights and draining) on a balancer, and propagates them to all
/// other balancers.
class Configurator : public RoleView
{
public:
    using RoleView::RoleView;

    void handleRequest(const Moment&, RequestId, const Weigh&, Out&);
    void handleRequest(const Moment&, RequestId, const Drain&, Out&);
    void handleRequest(const Moment&, RequestId, const Undrain&, Out&);
    void applyNextWeight(const Moment&, Out&);
    void sendConfiguration(Out&);
    void onMessage(const Moment&, NodeId, const Configure&, Out&);
    void onMessage(const Moment&, NodeId, const Configured&, Out&);

private:
    [[nodiscard]] bool isBackend(NodeId, RequestId, Out&) const;
    void applyConfiguration(const Moment&, Configuration, Out&);
    [[nodiscard]] std::uint64_t nextVersion() const;
    void markChange(const Configuration& next, Out&) const;

    Configuration& m_configuration = m_node.m_configuration;
    PerNode<std::uint64_t>& m_known = m_node.m_known;
    std::vector<std::uint32_t>& m_weightsToCome = m_node.m_weightsToCome;
};

} // namespace lightcone::protocols::load_balancer

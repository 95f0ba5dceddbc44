#pragma once

#include "engine/protocols/load_balancer/role_view.h"

namespace lightcone::protocols::load_balancer {

/// Forwards attempts to backends, and returns their results.
class Balancer : public RoleView
{
public:
    using RoleView::RoleView;

    void start(const Moment&, const Durable&, Out&);
    void onMessage(const Moment&, NodeId, const Ask&, Out&);
    void onMessage(const Moment&, NodeId, const Response&, Out&);
    void onMessage(const Moment&, NodeId, const Cancel&, Out&);
    void onUpstreamTimeout(const Moment&, Ticket, Out&);
    void endPenalty(std::uint64_t about, Out&);

private:
    void finishAttempt(const Moment&, LoadBalancer::Jobs::const_iterator place, Outcome, Out&);
    void penalise(const Moment&, const Errand&, Ticket, Out&);
    void markNoBackend(node::Subject attempt, Out&) const;

    Role& m_role = m_node.m_role;
    std::uint64_t& m_served = m_node.m_served;
    std::uint64_t& m_failed = m_node.m_failed;
    std::uint64_t& m_boot = m_node.m_boot;
    std::uint64_t& m_serial = m_node.m_serial;
    Configuration& m_configuration = m_node.m_configuration;
    PerNode<Upstream>& m_backends = m_node.m_backends;
    LoadBalancer::Jobs& m_forwarded = m_node.m_errands;
    std::uint64_t& m_round = m_node.m_round;
    kv::ConcurrencyLimits& m_limits = m_node.m_limits;
};

} // namespace lightcone::protocols::load_balancer

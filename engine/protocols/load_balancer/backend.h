#pragma once

#include "engine/protocols/load_balancer/role_view.h"

namespace lightcone::protocols::load_balancer {

/// Serves requests. A backend runs a limited number of requests in parallel, each for a random
/// service time, and queues the rest.
class Backend : public RoleView
{
public:
    using RoleView::RoleView;

    void start(const Moment&, const Durable&, Out&);
    void handleRequest(const Moment&, RequestId, const Slow&, Out&);
    void handleRequest(const Moment&, RequestId, const Fail&, Out&);
    void onMessage(const Moment&, NodeId, const Forward&, Out&);
    void onMessage(const Moment&, NodeId, const Withdraw&, Out&);
    void onMessage(const Moment&, NodeId, const Probe&, Out&);
    void onServed(const Moment&, std::uint64_t serial, Out&);
    void updateRole(Instant now);
    void updateUtilisation(Instant now);

private:
    void startJob(const Moment&, const Job&, Out&);
    void respond(const Job&, Outcome, Out&);
    [[nodiscard]] double coldStartFactor(Instant now) const;
    [[nodiscard]] Report loadReport() const;
    void markService(Instant now, const Job&, Out&) const;
    void markBusy(const Job&, Out&) const;

    Role& m_role = m_node.m_role;
    double& m_utilisation = m_node.m_utilisation;
    std::uint64_t& m_served = m_node.m_served;
    std::uint64_t& m_failed = m_node.m_failed;
    std::uint64_t& m_boot = m_node.m_boot;
    std::uint64_t& m_serial = m_node.m_serial;
    std::deque<Job>& m_waiting = m_node.m_waiting;
    LoadBalancer::Running& m_running = m_node.m_running;
    double& m_slow = m_node.m_slow;
    double& m_failing = m_node.m_failing;
    const Instant& m_startedAt = m_node.m_startedAt;
    Instant& m_meteredAt = m_node.m_meteredAt;
};

} // namespace lightcone::protocols::load_balancer

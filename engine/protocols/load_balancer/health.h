#pragma once

#include "engine/protocols/load_balancer/role_view.h"

namespace lightcone::protocols::load_balancer {

/// Tracks the health of a balancer's backends: health checks, ejection, slow start and latency.
class Health : public RoleView
{
public:
    using RoleView::RoleView;

    void sendProbes(const Moment&, Out&);
    void onMessage(const Moment&, NodeId, const ProbeAnswer&, Out&);
    void handleReport(const Moment&, NodeId backend, const Report&, Out&);
    void countServed(const Moment&, NodeId backend, const Report&);
    void recordOutcome(const Moment&, const Errand&, Outcome, Out&);
    void updateLatency(const Moment&, Upstream&, Outcome, Duration took);
    void readmit(const Moment&, NodeId backend, Out&);
    void updateStatus(const Moment&, NodeId backend, Out&);
    void endSlowStarts(const Moment&, Out&);
    [[nodiscard]] Duration decayedLatency(const Upstream&, Instant now) const;
    void markShortage(Out&) const;

    /// Returns the number at which this boot's probe rounds start. Each boot has its own range, so
    /// a response to a probe from before a crash cannot count for a newer probe.
    [[nodiscard]] std::uint64_t firstProbeRound() const { return (m_boot - 1) << 32; }

private:
    void recordLateProbe(const Moment&, NodeId backend, std::uint64_t round);
    void checkLimit(NodeId backend, Duration idleRoundTrip);
    void recordProbeResult(const Moment&, NodeId backend, bool passed, Out&);
    void considerEjection(const Moment&, const Errand& failed, Out&);
    void decayEjectionCount(const Moment&, NodeId backend);
    void beginSlowStart(const Moment&, Upstream&) const;
    [[nodiscard]] double decayFactor(const Upstream&, Instant now) const;
    void markDown(NodeId backend, Out&) const;

    std::uint64_t& m_ejections = m_node.m_ejections;
    const std::uint64_t& m_boot = m_node.m_boot;
    PerNode<Instant>& m_healthySince = m_node.m_silent;
    const Configuration& m_configuration = m_node.m_configuration;
    PerNode<Upstream>& m_backends = m_node.m_backends;
    std::uint64_t& m_round = m_node.m_round;
    PerNode<Throughput>& m_throughputs = m_node.m_throughputs;
    kv::ConcurrencyLimits& m_limits = m_node.m_limits;
    PerNode<Duration>& m_lateProbes = m_node.m_lateProbes;
    Instant& m_probedAt = m_node.m_probedAt;
};

} // namespace lightcone::protocols::load_balancer

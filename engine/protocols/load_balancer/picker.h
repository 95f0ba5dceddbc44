#pragma once

#include "engine/protocols/load_balancer/role_view.h"

namespace lightcone::protocols::load_balancer {

/// Determines which backends a balancer can use for a request, and picks one of them.
class Picker : public RoleView
{
public:
    using RoleView::RoleView;

    [[nodiscard]] NodeId pick(const Moment&, NodeId agent, const Ask&, Out&);
    void beginAtRandom(Dice&);
    void restartRoundRobin();
    void countPick(NodeId backend);

private:
    [[nodiscard]] std::vector<Candidate> candidates(const Moment&, NodeId agent) const;
    [[nodiscard]] std::vector<Candidate> filterByRegion(const Moment&, NodeId agent,
                                                        std::vector<Candidate>) const;
    void removeAvoided(const Ask&, std::vector<Candidate>&) const;
    void thinOutSlowStarters(const Moment&, std::vector<Candidate>&) const;
    void removeCostly(std::vector<Candidate>&) const;
    [[nodiscard]] double costOf(const Upstream&, Instant now) const;
    [[nodiscard]] const MaglevTable& maglev();
    [[nodiscard]] NodeId pickInRegion(const std::vector<Candidate>&, Dice&, Out&);
    [[nodiscard]] NodeId firstInRegionOf(NodeId backend) const;
    void postponeNextRestart();
    [[nodiscard]] std::uint64_t totalPicks() const;

    PerNode<Upstream>& m_backends = m_node.m_backends;
    const LoadBalancer::Jobs& m_forwarded = m_node.m_errands;
    Turn& m_turn = m_node.m_turn;
    std::shared_ptr<const std::pair<std::vector<NodeId>, MaglevTable>>& m_maglev = m_node.m_maglev;
};

} // namespace lightcone::protocols::load_balancer

#pragma once

#include "engine/protocols/partitioning/planner.h"
#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// Starts automatic splits, merges and moves, based on the shards' size and load. Runs on the map
/// service.
class Rebalancer : public RoleView
{
public:
    using RoleView::RoleView;

    void startCooldown(const Moment&, ShardId);
    void sumLoads();
    void suspendAverages(const Moment&);
    void addToAverage(const Moment&, const ShardLoad&, Duration over);
    void considerRebalancing(const Moment&, Out&);

private:
    [[nodiscard]] Duration refillTime() const;
    void considerSplit(const Moment&, const Place&, Out&);
    void considerMerge(const Moment&, const Place&, const Place&, Out&);
    [[nodiscard]] bool isInCooldown(const Moment&, ShardId) const;
    void considerMoves(const Moment&, Out&);
    [[nodiscard]] Planner planner() const { return Planner(m_node); }

    const Directory& m_directory = m_node.m_directory;
    PerNode<StoreLoad>& m_loads = m_node.m_loads;
    double& m_skew = m_node.m_skew;
    const std::map<ShardId, KnownLoad>& m_known = m_node.m_known;
    std::map<ShardId, Instant>& m_quiet = m_node.m_quiet;
    Instant& m_balancedAt = m_node.m_balancedAt;
    std::map<ShardId, AverageLoad>& m_averages = m_node.m_averages;
};

} // namespace lightcone::protocols::partitioning

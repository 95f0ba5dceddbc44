#pragma once

#include "engine/protocols/partitioning/planner.h"
#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// The role of the one node that decides who owns each shard. It drives each change of the map to
/// completion.
class MapService : public RoleView
{
public:
    using RoleView::RoleView;

    void start(const Moment&, Out&);
    void onMessage(const Moment&, NodeId, const AskMap&, Out&);
    void onMessage(const Moment&, NodeId, const Report&, Out&);
    void onMessage(const Moment&, NodeId, const Handed&, Out&);
    void onMessage(const Moment&, NodeId, const Released&, Out&);
    void onMessage(const Moment&, NodeId, const Reshaped&, Out&);
    void commitHandOver(Epoch number, std::uint64_t keys, Out&);
    void beginChange(Change, Out&);
    void resendOrders(const Moment&, Out&);
    void startPlannedMoves(Out&);
    void cancelMerge(ShardId right, Out&);

private:
    [[nodiscard]] bool shouldCancel(const Change&) const;
    void endCancelledMove(const Moment&, const Change&, Out&);
    [[nodiscard]] Instant leaseEnd(const Moment&) const;
    void sendOrder(const Change&, Out&);
    void startPlannedMerges(Out&);
    void reassignLostShards(const Moment&, Out&);
    void reassignLostShards(NodeId, Out&);
    void grantShard(const Place&, NodeId lost, NodeId to, Out&);
    [[nodiscard]] std::size_t movesInProgress() const;
    bool updateSuspicion(const Moment&, NodeId reporter);
    void retargetMoves(Out&);
    [[nodiscard]] Planner planner() const { return Planner(m_node); }

    const Role& m_role = m_node.m_role;
    Epoch& m_version = m_node.m_version;
    std::uint64_t& m_load = m_node.m_load;
    const Directory& m_directory = m_node.m_directory;
    std::map<ShardId, KnownLoad>& m_known = m_node.m_known;
    PerNode<Instant>& m_leases = m_node.m_leases;
    PerNode<Duration>& m_silences = m_node.m_silences;
    Instant& m_heardAt = m_node.m_heardAt;
    std::map<ShardId, AverageLoad>& m_averages = m_node.m_averages;
};

} // namespace lightcone::protocols::partitioning

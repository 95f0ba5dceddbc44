#pragma once

#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// Serves the node's shards, rejects requests for other shards, reports its load, and splits and
/// merges shards.
class StorageNode : public RoleView
{
public:
    using RoleView::RoleView;

    void start(const Moment&, Out&);
    void onMessage(const Moment&, NodeId, const Do&, Out&);
    void onMessage(const Moment&, NodeId, const Gather&, Out&);
    void onMessage(const Moment&, NodeId, const Heard&, Out&);
    void onMessage(const Moment&, NodeId, const SplitShard&, Out&);
    void onMessage(const Moment&, NodeId, const MergeShards&, Out&);
    void serveHeldRequests(const Moment&, ShardId, Out&);
    void sendReport(const Moment&, Out&);

private:
    void initStore(Out&);
    void serve(ShardId, const Do&, Out&);
    [[nodiscard]] bool mayServe(const Moment&) const;
    [[nodiscard]] bool serves(const Moment&, ShardId, Epoch, std::string_view point) const;
    void collectCells(const Shard&, const Span&, const Gather&, Cells&, std::size_t& bytes) const;
    void sendMoved(const Moment&, NodeId router, RequestId, const Spans&, Out&);
    void markRejection(const Moment&, RequestId, std::string_view point, Out&) const;
    [[nodiscard]] std::optional<Place> knownLocationOf(std::string_view point) const;
    void countRequest(ShardId, const Point&);
    [[nodiscard]] Point splitPointOf(ShardId) const;

    const Role& m_role = m_node.m_role;
    Epoch& m_version = m_node.m_version;
    std::uint64_t& m_load = m_node.m_load;
    const Holdings& m_holdings = m_node.m_holdings;
    std::vector<Do>& m_held = m_node.m_held;
    std::map<ShardId, Asked>& m_asked = m_node.m_asked;
    std::uint64_t& m_round = m_node.m_round;
    std::map<std::uint64_t, Instant>& m_reports = m_node.m_reports;
    Instant& m_reportedAt = m_node.m_reportedAt;
    Instant& m_leaseUntil = m_node.m_leaseUntil;
};

} // namespace lightcone::protocols::partitioning

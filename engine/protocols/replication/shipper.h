#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Sends the log or a snapshot from a primary to its backups, or from a chain node to its
/// successor.
class Shipper : public LogRole
{
public:
    using LogRole::LogRole;

    void beginShipping(const Moment&);
    void shipToAll(const Moment&, Out&);
    void shipUpdatesToAll(const Moment&, Out&);
    void onMessage(const Moment&, NodeId from, const Ack&, Out&);
    void onMessage(const Moment&, NodeId from, const Missing&, Out&);

private:
    void shipUpdates(const Moment&, NodeId to, Follower&, Out&);
    [[nodiscard]] kv::Portion nextPortion(NodeId to, Follower&);
    void ship(const Moment&, NodeId to, Follower&, Out&);
    [[nodiscard]] Batching* batchingOf(NodeId follower);
    [[nodiscard]] std::uint64_t bytesInFlight(const Follower&) const;
    void updateFlow(const Moment&, NodeId from, const Follower&, Out&);
    void watchCongestion(const Moment&, const Follower&, Out&);
    void openFeeds();
    void updateFeed(const Moment&, NodeId from, const Follower&);
    [[nodiscard]] bool refusesResend(const Moment&, NodeId from, const Missing&, Index gap,
                                     bool needsSnapshot);
    void sendSnapshotPiece(const Moment&, NodeId to, const Missing&, Out&);

    kv::ImageReader& m_imageReader = m_node.m_imageReader;
    PerNode<Follower>& m_followers = m_node.m_followers;
    SnapshotImagePtr& m_image = m_node.m_image;
    kv::Feeds& m_feeds = m_node.m_feeds;
    std::optional<Instant>& m_congestedAt = m_node.m_congestedAt;
    PerNode<FollowerFlow>& m_flows = m_node.m_flows;
    const Epoch& m_epoch = m_node.m_epoch;
    const Log& m_log = m_node.m_log;
    const Index& m_commit = m_node.m_commit;
    const Index& m_applied = m_node.m_applied;
    const Index& m_logStart = m_node.m_logStart;
    const ViewStarts& m_starts = m_node.m_starts;
    const SnapshotPtr& m_snapshot = m_node.m_snapshot;
    const Index& m_readyAt = m_node.m_readyAt;
};

} // namespace lightcone::protocols::replication

#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Receives the log as a backup, as a chain node behind the head, or as a joining node. Fills gaps,
/// and repairs a log that has diverged from the sender's.
class Backup : public LogRole
{
public:
    using LogRole::LogRole;

    void onMessage(const Moment&, NodeId from, const Ship&, Out&);
    void onMessage(const Moment&, NodeId from, const Piece&, Out&);

private:
    [[nodiscard]] bool acceptsSender(NodeId from, const View& theirs, Out&);
    [[nodiscard]] bool staysOutOfChain(const Moment&) const;
    [[nodiscard]] bool acknowledgesFirst(const Ship&) const;
    [[nodiscard]] bool checkLogMatch(const Moment&, NodeId from, const Ship&, Out&);
    void requestEntries(const Moment&, NodeId from, Index index, Out&);
    [[nodiscard]] bool appendShipped(const Moment&, NodeId from, const Ship&, Out&);
    [[nodiscard]] Index firstSurplusIndex(const Ship&, Index end) const;
    void updateLag(const Moment&, const Ship&, Out&);
    [[nodiscard]] bool needsSnapshot(Index last, const ViewStarts& starts) const;

    std::uint64_t& m_lagEntries = m_node.m_lagEntries;
    Duration& m_lagTime = m_node.m_lagTime;
    bool& m_confirmed = m_node.m_confirmed;
    NodeSet& m_admitting = m_node.m_admitting;
    std::optional<PartialSnapshot>& m_receiving = m_node.m_receiving;
    NodeId& m_feeder = m_node.m_feeder;
    Instant& m_feederEcho = m_node.m_feederEcho;
    Instant& m_freshAsOf = m_node.m_freshAsOf;
    Index& m_agreed = m_node.m_agreed;
    Index& m_partsAt = m_node.m_partsAt;
    std::uint32_t& m_untoldViews = m_node.m_untoldViews;
    const std::optional<Instant>& m_lateLeaseAt = m_node.m_lateLeaseAt;
    const Epoch& m_epoch = m_node.m_epoch;
    const Index& m_commit = m_node.m_commit;
    const Index& m_applied = m_node.m_applied;
    const ViewStarts& m_starts = m_node.m_starts;
    const SnapshotPtr& m_snapshot = m_node.m_snapshot;
    const Epoch& m_promised = m_node.m_promised;
};

} // namespace lightcone::protocols::replication

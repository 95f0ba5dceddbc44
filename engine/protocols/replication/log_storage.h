#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Changes the log and its snapshot, in memory and on disk.
class LogStorage : public LogRole
{
public:
    using LogRole::LogRole;

    void restore(const Durable&);
    void append(Index first, const Log& entries, node::Sync, Out&);
    void discardFrom(Index first, Out&);
    void considerSnapshot(const Moment&, Out&);
    void takeSnapshot(Out&);
    void rebuildFrom(const PartialSnapshot& received, Out&);

private:
    [[nodiscard]] LostRanges lostWritesFrom(Index first) const;
    [[nodiscard]] Index lastToDiscard() const;
    void rollBackTo(Index index);
    [[nodiscard]] LogRef logRef() { return {m_log, m_logStart}; }

    Log& m_log = m_node.m_log;
    Index& m_commit = m_node.m_commit;
    Index& m_applied = m_node.m_applied;
    kv::Store& m_store = m_node.m_store;
    Index& m_logStart = m_node.m_logStart;
    ViewStarts& m_starts = m_node.m_starts;
    SnapshotPtr& m_snapshot = m_node.m_snapshot;
    SnapshotImagePtr& m_image = m_node.m_image;
    Instant& m_freshAsOf = m_node.m_freshAsOf;
    LostRanges& m_lost = m_node.m_lost;
    Index& m_partsAt = m_node.m_partsAt;
    kv::Feeds& m_feeds = m_node.m_feeds;
    const Unacknowledged& m_unacknowledged = m_node.m_unacknowledged;
};

} // namespace lightcone::protocols::replication

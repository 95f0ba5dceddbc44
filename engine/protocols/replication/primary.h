#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Orders writes, and admits nodes that have caught up. In a chain, the head orders writes and the
/// tail admits nodes.
class Primary : public LogRole
{
public:
    using LogRole::LogRole;

    void handleWrite(const Moment&, RequestId, Command, Out&);
    void takeOver(const Moment&, Out&);
    void forgetPendingWrites(Out&);
    void admitCaughtUpNodes(const Moment&, Out&);

private:
    [[nodiscard]] bool hasBacklog() const;
    void appendWrite(const Moment&, RequestId, Command, Out&);

    std::uint64_t& m_lagEntries = m_node.m_lagEntries;
    Duration& m_lagTime = m_node.m_lagTime;
    Index& m_readyAt = m_node.m_readyAt;
    NodeSet& m_admitting = m_node.m_admitting;
    std::vector<PendingWrite>& m_writes = m_node.m_writes;
    Unacknowledged& m_unacknowledged = m_node.m_unacknowledged;
    const Epoch& m_epoch = m_node.m_epoch;
    const Log& m_log = m_node.m_log;
    const Index& m_logStart = m_node.m_logStart;
    const Index& m_commit = m_node.m_commit;
    const PerNode<Follower>& m_followers = m_node.m_followers;
};

} // namespace lightcone::protocols::replication

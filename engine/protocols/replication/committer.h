#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Commits writes and responds to their clients. The primary or the tail decides what is committed;
/// the other nodes learn the commit index from messages.
class Committer : public LogRole
{
public:
    using LogRole::LogRole;

    void advanceCommit(const Moment&, Out&);
    void commitUpTo(const Moment&, Index index, Out&);

private:
    [[nodiscard]] NodeSet requiredBackups() const;
    [[nodiscard]] NodeSet awaitedJoiners(const Moment&) const;
    [[nodiscard]] Index safeIndex() const;
    void replyToClient(const Moment&, RequestId, kv::Result result, Out&);

    NodeSet& m_waitsFor = m_node.m_waitsFor;
    Index& m_commit = m_node.m_commit;
    Index& m_applied = m_node.m_applied;
    kv::Store& m_store = m_node.m_store;
    std::vector<PendingWrite>& m_writes = m_node.m_writes;
    const Epoch& m_epoch = m_node.m_epoch;
    const std::vector<NodeId>& m_members = m_node.m_members;
    const bool& m_confirmed = m_node.m_confirmed;
    const NodeSet& m_admitting = m_node.m_admitting;
    const PerNode<Follower>& m_followers = m_node.m_followers;
};

} // namespace lightcone::protocols::replication

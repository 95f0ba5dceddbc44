#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Records marks that say what each write waits for. Marks only explain a run; they do not affect
/// it.
class WaitMarks : public LogRole
{
public:
    using LogRole::LogRole;

    void markWait(const Moment&, node::Subject waiter, Index index, Out&) const;
    void markRound(Index, Out&) const;
    void markPendingRounds(Out&) const;
    void markAdmission(NodeId, Index match, Out&) const;
    void markForwardedWrites(const Moment&, Index after, Out&) const;
    void markWaits(const Moment&, Out&) const;
    void markStored(NodeId follower, Index before, Index match, Out&) const;

private:
    [[nodiscard]] bool needsAnyBackups() const;
    void markFollowers(const Moment&, node::Subject waiter, Index index, Out&) const;

    const Role& m_role = m_node.m_role;
    const Epoch& m_epoch = m_node.m_epoch;
    const Index& m_commit = m_node.m_commit;
    const Index& m_readyAt = m_node.m_readyAt;
    const bool& m_confirmed = m_node.m_confirmed;
    const NodeSet& m_admitting = m_node.m_admitting;
    const PerNode<Follower>& m_followers = m_node.m_followers;
    const std::vector<PendingWrite>& m_writes = m_node.m_writes;
};

} // namespace lightcone::protocols::replication

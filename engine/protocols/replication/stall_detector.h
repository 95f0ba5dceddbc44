#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Detects writes that are stalled although every member reaches the monitor: either a link between
/// two members is cut, or the view has too few backups. Only the node that ships the log can detect
/// this. That node sends the monitor a Lease with the members that should continue.
class StallDetector : public LogRole
{
public:
    using LogRole::LogRole;

    [[nodiscard]] std::optional<View> viewAfterStall(const Moment&) const;
    void markStall(const Moment&, const View& requested, Out&) const;

private:
    [[nodiscard]] NodeSet silentMembers(const Moment&) const;
    [[nodiscard]] bool hasWaitedLong(const Moment&) const;
    [[nodiscard]] bool mayStepDown() const;

    const std::vector<NodeId>& m_members = m_node.m_members;
    const NodeSet& m_waitsFor = m_node.m_waitsFor;
    const Index& m_commit = m_node.m_commit;
    const Index& m_readyAt = m_node.m_readyAt;
    const PerNode<Follower>& m_followers = m_node.m_followers;
};

} // namespace lightcone::protocols::replication

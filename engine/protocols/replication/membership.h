#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// A replica's side of the protocol with the monitor: sends reports, receives leases and views, and
/// derives the node's role from the view.
class Membership : public LogRole
{
public:
    using LogRole::LogRole;

    void start(const Moment&, const Durable&, Out&);
    void updateRole(const Moment&, Out&);
    void heartbeat(const Moment&, Out&);
    void onMessage(const Moment&, NodeId from, const Lease&, Out&);
    void installView(const Moment&, const View& view, Out&);
    void onMessage(const Moment&, NodeId from, const Seal&, Out&);
    void onMessage(const Moment&, NodeId from, const Outdated&, Out&);

private:
    [[nodiscard]] Role currentRole(const Moment&) const;
    void noteRoleChange(Out&) const;
    void setRole(Role, Out&);
    void markStart(Out&) const;
    void markViewTaken(Out&) const;

    Role& m_role = m_node.m_role;
    Epoch& m_epoch = m_node.m_epoch;
    std::vector<NodeId>& m_members = m_node.m_members;
    std::uint64_t& m_lagEntries = m_node.m_lagEntries;
    Duration& m_lagTime = m_node.m_lagTime;
    Epoch& m_promised = m_node.m_promised;
    std::optional<Instant>& m_leaseUntil = m_node.m_leaseUntil;
    Index& m_readyAt = m_node.m_readyAt;
    bool& m_confirmed = m_node.m_confirmed;
    NodeSet& m_admitting = m_node.m_admitting;
    Index& m_agreed = m_node.m_agreed;
    Index& m_partsAt = m_node.m_partsAt;
    std::optional<Instant>& m_lateLeaseAt = m_node.m_lateLeaseAt;
    std::uint32_t& m_untoldViews = m_node.m_untoldViews;
    const std::map<NodeId, PendingRead>& m_reads = m_node.m_reads;
    const PerNode<Follower>& m_followers = m_node.m_followers;
    const Instant& m_feederEcho = m_node.m_feederEcho;
    const Instant& m_freshAsOf = m_node.m_freshAsOf;
    const LostRanges& m_lost = m_node.m_lost;
};

} // namespace lightcone::protocols::replication

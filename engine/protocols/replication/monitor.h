#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Decides which nodes serve, like the master of van Renesse and Schneider (2004, §3). The monitor
/// makes one view change at a time, gives each view a new epoch, and removes no node before the
/// node's lease has ended.
class Monitor : public RoleView
{
public:
    using RoleView::RoleView;

    void start(const Moment&, Out&);
    void onMessage(const Moment&, NodeId from, const Alive&, Out&);
    void onMessage(const Moment&, NodeId from, const Admit&, Out&);
    void onProposal(const Moment&, NodeId from, const View& requested, Out&);
    void checkMembers(const Moment&, Out&);
    void onMessage(const Moment&, NodeId from, const Sealed&, Out&);

private:
    [[nodiscard]] Epoch nextEpoch() const;
    [[nodiscard]] bool hasFailed(const Moment&, NodeId node) const;
    [[nodiscard]] bool awaitsNeededBackup(const Moment&, std::size_t remaining) const;
    [[nodiscard]] bool isReporting(const Moment&, NodeId node) const;
    void trackAvailability(const Moment&, NodeId from, const Alive& alive, Out&);
    void countOutage(Instant until);
    [[nodiscard]] bool isHandOver(NodeId from, const View& requested) const;
    void admitSuccessors(const Moment&, NodeId from, const View& requested, Out&);
    void commitView(const Moment&, View next, Out&);
    void removeFailed(const Moment&, std::vector<NodeId> remaining, Out&);
    void beginSealing(const Moment&, const NodeSet& candidates, Out&);
    void continueSealing(const Moment&, Out&);
    void learnUnacknowledged(const Token& longest, std::size_t answers);
    void finishSealing(const Moment&, Out&);
    void handleStall(const Moment&, NodeId from, const View& requested, Out&);
    [[nodiscard]] bool finishRemoval(const Moment&, Out&);
    void trackIdleness(const Moment&, NodeId from, const Alive& alive);
    [[nodiscard]] bool hasSuccessor(const Moment&, NodeId member) const;
    void dropDeafMember(const Moment&, Out&);
    [[nodiscard]] bool isBarred(NodeId node) const;
    void markSilent(NodeId node, Out&) const;
    void markGone(const Moment&, Out&) const;
    void markDecision(const View& next, Out&) const;

    Role& m_role = m_node.m_role;
    Epoch& m_epoch = m_node.m_epoch;
    std::vector<NodeId>& m_members = m_node.m_members;
    Epoch& m_promised = m_node.m_promised;
    Instant& m_freshAsOf = m_node.m_freshAsOf;
    std::optional<Watch>& m_watch = m_node.m_watch;
    Unacknowledged& m_unacknowledged = m_node.m_unacknowledged;
    PerNode<Instant>& m_idleSince = m_node.m_idleSince;
    PerNode<Epoch>& m_barredUntil = m_node.m_barredUntil;
    NodeSet& m_readmitted = m_node.m_readmitted;
};

} // namespace lightcone::protocols::replication

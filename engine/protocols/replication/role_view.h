#pragma once

#include "engine/protocols/replication/replication.h"

#include <boost/container/small_vector.hpp>

#include <algorithm>
#include <span>
#include <vector>

namespace lightcone::protocols::replication {

/// The base class of the roles. A role is a temporary object that wraps a node for one call. Each
/// role's header lists the node's fields that the role reads or changes.
class RoleView
{
public:
    using Out = Replication::Out;
    using Moment = node::Moment;

    explicit RoleView(Replication& machine)
        : m_node(machine)
    {
    }

protected:
    using Peers = boost::container::small_vector<NodeId, 8>;
    static std::span<const NodeId> spanOf(const Peers& peers)
    {
        return {peers.data(), peers.size()};
    }

    /// A node is deaf if its reports reach the monitor but the responses are lost, so that it gets
    /// no lease. A node considers itself deaf after it has learned this many consecutive views only
    /// from replicas.
    static constexpr std::uint32_t viewsUntilDeaf = 3;

    [[nodiscard]] NodeId self() const { return m_node.self(); }
    [[nodiscard]] const Parameters& parameters() const { return m_node.parameters(); }
    [[nodiscard]] bool hasBug(Mistake mistake) const { return parameters().mistake == mistake; }
    [[nodiscard]] bool isChain() const { return parameters().strategy == Strategy::Chain; }
    [[nodiscard]] bool dropsStalledMembers() const
    {
        return parameters().dropAfter != Duration::zero();
    }
    [[nodiscard]] NodeId monitor() const { return monitorOf(parameters()); }
    [[nodiscard]] std::vector<NodeId> allReplicas() const { return replicasOf(parameters()); }
    [[nodiscard]] kv::FeedLimits feedLimits() const
    {
        const auto& set = parameters();
        return {set.catchUpWindow, set.catchUpLog, set.heartbeat, set.suspectAfter};
    }

    [[nodiscard]] View view() const { return m_node.view(); }
    [[nodiscard]] const std::vector<NodeId>& members() const { return m_node.m_members; }
    [[nodiscard]] bool isMember(NodeId node) const
    {
        return std::ranges::find(members(), node) != members().end();
    }
    [[nodiscard]] NodeId front() const { return members().empty() ? NodeId{} : members().front(); }
    [[nodiscard]] NodeId back() const { return members().empty() ? NodeId{} : members().back(); }

    Replication& m_node; ///< for calling other roles
};

/// Read-only queries that the roles of primary-backup and chain replication share.
class LogRole : public RoleView
{
public:
    using RoleView::RoleView;

protected:
    [[nodiscard]] Index lastIndex() const { return m_node.lastIndex(); }
    [[nodiscard]] const Entry* entryAt(Index index) const { return m_node.entryAt(index); }
    [[nodiscard]] Epoch epochAt(Index index) const { return m_node.epochAt(index); }
    [[nodiscard]] bool containsToken(const Token& token) const
    {
        return m_node.containsToken(token);
    }
    [[nodiscard]] bool handsOver() const { return m_node.handsOver(); }
    /// Returns true if the view has fewer members than a write needs copies.
    [[nodiscard]] bool waitsForMembers() const
    {
        return members().size() < minCopiesOf(parameters());
    }
    [[nodiscard]] NodeId predecessor() const;
    [[nodiscard]] NodeId successor() const;
    [[nodiscard]] NodeSet currentFollowers() const;
    [[nodiscard]] bool holdsLease(const Moment&) const;
    [[nodiscard]] bool isServing(const Moment&) const;
    [[nodiscard]] bool lacksBackups() const;
    [[nodiscard]] bool needsEachMember() const;
    [[nodiscard]] bool isResponsive(const Moment&, const Follower&) const;
    [[nodiscard]] bool isAlmostCaughtUp(const Moment&, NodeId node, const Follower&) const;
    [[nodiscard]] bool wouldLeaveAgain(const Moment&, NodeId node) const;
    void markNoLease(Out&) const;
    void markUnserved(const Moment&, RequestId, Out&) const;
    void markRedirect(const Moment&, RequestId, Out&) const;

private:
    [[nodiscard]] const FollowerFlow* flowOfOptionalJoiner(NodeId node) const;
    [[nodiscard]] const PerNode<FollowerFlow>& flows() const { return m_node.m_flows; }
    [[nodiscard]] const std::optional<Instant>& leaseUntil() const { return m_node.m_leaseUntil; }
    [[nodiscard]] Index readyAt() const { return m_node.m_readyAt; }
    [[nodiscard]] Instant freshAsOf() const { return m_node.m_freshAsOf; }
    [[nodiscard]] const kv::Feeds& feeds() const { return m_node.m_feeds; }
};

} // namespace lightcone::protocols::replication

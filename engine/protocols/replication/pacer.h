#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Bounds the bytes that a node of a quorum store has under way to a slow peer. To the protocol, a
/// message that waits here or is never sent is one that the network has delayed or lost.
class Pacer : public RoleView
{
public:
    using RoleView::RoleView;

    /// About the size of a message with these versions.
    static std::uint64_t estimateBytes(const std::string& key, const Siblings& versions);

    [[nodiscard]] bool isPaced(NodeId peer) const { return m_paced.contains(peer); }
    [[nodiscard]] bool hasWindowSpace(NodeId peer) const;
    void beginPacing(const Moment&, NodeId peer, Out&);

    /// On a sign of overload, here or at a peer. Clients that get no answer move on together, and
    /// would flood one link after the other.
    void beginPacingAll(const Moment&, Out&);

    /// The peer has not answered an operation before it was given up.
    void recordTimeout(NodeId peer, const Coordination&);

    /// Sends at once, and counts the message if the peer is paced.
    template <class Body>
    void send(const Moment& moment, NodeId to, Body body, Out& out)
    {
        if (isPaced(to)) {
            countSent(moment, m_paced.at(to), body);
        }
        out.send(to, std::move(body));
    }

    /// For a peer without room.
    void defer(const Moment&, NodeId to, const DeferredAsk&, Out&);
    void defer(const Moment&, NodeId to, const MerkleLeaf&, Out&);

    /// Goes through a paced peer's hints once, unless it is still doing so.
    void offerHints(NodeId owner);

    /// Before another role handles the message. Returns whether it has made room.
    [[nodiscard]] bool hear(const Moment&, NodeId from, const Message&, Out&);

    /// Sends what waits, as far as the window allows.
    void flush(const Moment&, NodeId to, Out&);

    /// Call it at intervals.
    void reviewPacing(const Moment&, Out&);

private:
    void detectCongestion(const Moment&, NodeId from, std::uint64_t operation, std::uint64_t bytes,
                          Out&);
    void countSent(const Moment&, PacedPeer&, const Message&) const;
    [[nodiscard]] bool sendNext(const Moment&, NodeId to, PacedPeer&, Out&);
    void sendProbe(const Moment&, NodeId to, PacedPeer&, Out&) const;
    [[nodiscard]] bool isStillNeeded(const DeferredAsk&) const;
    [[nodiscard]] bool hasWork(NodeId to, const PacedPeer&) const;
    [[nodiscard]] kv::FeedLimits limits() const;

    PerNode<std::uint64_t>& m_overdue = m_node.m_overdue;
    PerNode<PacedPeer>& m_paced = m_node.m_paced;
    const Hints& m_hints = m_node.m_hints;
    const std::map<std::uint64_t, Coordination>& m_operations = m_node.m_operations;
};

} // namespace lightcone::protocols::replication

#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Limits the bytes and messages that a node of a quorum store has in flight to a slow peer. To the
/// rest of the protocol, a message that the pacer defers or drops looks like one that the network
/// has delayed or lost.
class Pacer : public RoleView
{
public:
    using RoleView::RoleView;

    /// Estimates the size of a message with these versions.
    static std::uint64_t estimateBytes(const std::string& key, const Siblings& versions);

    [[nodiscard]] bool isPaced(NodeId peer) const { return m_paced.contains(peer); }
    /// Returns true if the number of messages in flight to the peer is limited, too.
    [[nodiscard]] bool isBusy(NodeId peer) const
    {
        return m_messageLimits.limitOf(peer).has_value();
    }
    /// Returns true if operations have failed while they waited for the paced peer.
    [[nodiscard]] bool failsOperations(NodeId peer) const
    {
        return isPaced(peer) && m_messageLimits.of.contains(peer);
    }
    [[nodiscard]] bool hasWindowSpace(NodeId peer) const;
    void beginPacing(const Moment&, NodeId peer, Out&);

    /// Paces all peers, after a sign of overload here or at a peer. Clients that get no response
    /// move to another coordinator together, and would flood one link after the other.
    void beginPacingAll(const Moment&, Out&);

    /// Records that an operation timed out without a response from the peer.
    void recordTimeout(NodeId peer, const Coordination&);

    /// Sends the message at once. If the peer is paced, the message counts against its window.
    template <class Body>
    void send(const Moment& moment, NodeId to, Body body, Out& out)
    {
        if (isPaced(to)) {
            countSent(moment, m_paced.at(to), body);
        }
        out.send(to, std::move(body));
    }

    /// Queues work for a peer whose window is full.
    void defer(const Moment&, NodeId to, const DeferredAsk&, Out&);
    void defer(const Moment&, NodeId to, const MerkleLeaf&, Out&);

    /// Starts a pass over the hints for a paced peer, unless a pass is still in progress.
    void offerHints(NodeId owner);

    /// Updates the sender's window, and returns true if the message has freed space in it. Call it
    /// before another role handles the message.
    [[nodiscard]] bool hear(const Moment&, NodeId from, const Message&, Out&);

    /// Sends deferred work to the peer, as far as its window allows.
    void flush(const Moment&, NodeId to, Out&);

    /// Flushes each paced peer, or ends its pacing. Call it periodically.
    void reviewPacing(const Moment&, Out&);

private:
    void detectCongestion(const Moment&, NodeId from, std::uint64_t operation, std::uint64_t bytes,
                          Out&);
    void detectBusyPeer(const Moment&, NodeId from, std::uint64_t operation, Out&);
    void adaptMessageLimit(const Moment&, NodeId from, const kv::Unanswered& answered);
    [[nodiscard]] bool areMessagesCheap(const Moment&, const PacedPeer&) const;
    void prioritizeAsks(const Moment&, PacedPeer&) const;
    void countSent(const Moment&, PacedPeer&, const Message&) const;
    [[nodiscard]] bool sendNext(const Moment&, NodeId to, PacedPeer&, Out&);
    void sendProbe(const Moment&, NodeId to, PacedPeer&, Out&) const;
    [[nodiscard]] bool isStillNeeded(const DeferredAsk&) const;
    [[nodiscard]] bool hasWork(NodeId to, const PacedPeer&) const;
    [[nodiscard]] kv::FeedLimits limits() const;

    PerNode<std::uint64_t>& m_overdue = m_node.m_overdue;
    PerNode<PacedPeer>& m_paced = m_node.m_paced;
    kv::ConcurrencyLimits& m_messageLimits = m_node.m_messageLimits;
    const Hints& m_hints = m_node.m_hints;
    const std::map<std::uint64_t, Coordination>& m_operations = m_node.m_operations;
};

} // namespace lightcone::protocols::replication

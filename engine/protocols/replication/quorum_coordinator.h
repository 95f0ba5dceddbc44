#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Coordinates the reads and writes of a quorum store. The node that receives a request is its
/// coordinator (Dynamo §4.5).
class QuorumCoordinator : public RoleView
{
public:
    using RoleView::RoleView;

    void onRequest(const Moment&, RequestId, const Request&, Out&);
    void sendToReplica(const Moment&, std::uint64_t number, const Coordination&, NodeId to,
                       NodeId owner, Out&);
    void askFallbackNodes(const Moment&, std::uint64_t number, Out&);
    void onOperationTimeout(const Moment&, std::uint64_t number, Out&);
    void onMessage(const Moment&, NodeId from, const Fetched&, Out&);
    void recordWriters(const Siblings& versions);
    void onMessage(const Moment&, NodeId from, const Stored&, Out&);
    void forgetCopies(NodeId peer, Out&);

private:
    void coordinate(const Moment&, Coordination, Out&);
    void beginPhase(const Moment&, std::uint64_t number, Coordination&, Out&);
    void armHintTimer(std::uint64_t number, Out&) const;
    void ask(const Moment&, std::uint64_t number, Coordination&, NodeId node, NodeId owner, Out&);
    void executeLocally(const Moment&, std::uint64_t number, NodeId owner, Out&);
    void endOperation(const Moment&, std::uint64_t number, Out&);
    void onReadResponse(const Moment&, std::uint64_t number, NodeId from, const Siblings& versions,
                        Out&);
    void readRepair(const Moment&, const Coordination&, Out&);
    void beginWriting(const Moment&, std::uint64_t number, Coordination&, Out&);
    [[nodiscard]] Version newVersion(const Coordination&, Out&);
    void forgetCallers();
    void onWriteAck(std::uint64_t number, NodeId from, Out&);
    void markConfirmation(const Coordination&, NodeId last, Out&) const;
    void markQuorum(std::uint64_t number, const Coordination&, Out&) const;
    void markOverdue(const Moment&, std::uint64_t number, const Coordination&, Out&) const;

    std::uint64_t& m_staleReads = m_node.m_staleReads;
    Duration& m_worstStaleness = m_node.m_worstStaleness;
    IssuedNumbers& m_issued = m_node.m_issued;
    std::map<std::uint64_t, Coordination>& m_operations = m_node.m_operations;
    NodeSet& m_suspects = m_node.m_suspects;
    std::uint64_t& m_repaired = m_node.m_repaired;
    kv::SharedMap<NodeId, Caller>& m_callers = m_node.m_callers;
    const HashRing& m_ring = m_node.m_ring;
    const Versions& m_versions = m_node.m_versions;
    const PerNode<PacedPeer>& m_paced = m_node.m_paced;
    const Hints& m_hints = m_node.m_hints;
};

} // namespace lightcone::protocols::replication

#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Finds and repairs differences between replicas with Merkle trees (Dynamo §4.7).
class AntiEntropy : public RoleView
{
public:
    using RoleView::RoleView;

    void startNextComparison(Out&);
    void onMessage(const Moment&, NodeId from, const Compare&, Out&);
    void onMessage(const Moment&, NodeId from, const Exchange&, Out&);
    void sendLeaf(const Moment&, NodeId to, const MerkleLeaf&, Out&);

private:
    void sendInParts(const Moment&, NodeId to, const Exchange& whole, Out&);

    MerkleTrees& m_trees = m_node.m_trees;
    std::uint64_t& m_compared = m_node.m_compared;
    std::uint64_t& m_repaired = m_node.m_repaired;
    const HashRing& m_ring = m_node.m_ring;
    const Versions& m_versions = m_node.m_versions;
};

} // namespace lightcone::protocols::replication

#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Stores the versions of a quorum store, and responds to coordinators.
class QuorumReplica : public RoleView
{
public:
    using RoleView::RoleView;

    void start(const Durable&, Out&);
    void onMessage(const Moment&, NodeId from, const StoreVersions&, Out&);
    void onMessage(const Moment&, NodeId from, const Fetch&, Out&);
    bool storeVersions(const std::string& key, const Siblings& versions, Out&);

private:
    MerkleTrees& m_trees = m_node.m_trees;
    Role& m_role = m_node.m_role;
    std::uint64_t& m_lagEntries = m_node.m_lagEntries;
    std::uint64_t& m_conflicts = m_node.m_conflicts;
    Versions& m_versions = m_node.m_versions;
    Hints& m_hints = m_node.m_hints;
    IssuedNumbers& m_issued = m_node.m_issued;
    NodeId& m_writer = m_node.m_writer;
    const HashRing& m_ring = m_node.m_ring;
};

} // namespace lightcone::protocols::replication

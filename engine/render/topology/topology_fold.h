#pragma once

#include "engine/render/topology/topology.h"

#include <map>
#include <optional>

namespace lightcone::render {

/// Returns a key for each node that encodes what a picture shows: tier, life, role, epoch and
/// faults. Nodes with the same key look the same.
std::map<NodeId, std::string> appearanceKeysOf(const trace::RunInfo&, const trace::ClusterState&,
                                               const TopologyOptions&);

/// Returns true if the node is selected, highlighted or a leader. Such a node is drawn however many
/// nodes there are.
bool isAlwaysDrawn(const trace::RunInfo&, const trace::NodeState&, const TopologyOptions&);

/// The cluster as the nodes' picture shows it. Nodes have short names or a lesson's names, whatever
/// the lesson hides is removed, and equal members share a card if there are too many to fit.
class ShownCluster
{
public:
    ShownCluster(const trace::RunInfo&, const trace::ClusterState&, const TopologyOptions&,
                 const trace::Trace* = nullptr);

    [[nodiscard]] const trace::RunInfo& about() const { return m_ownAbout ? *m_ownAbout : m_about; }
    [[nodiscard]] const trace::ClusterState& state() const
    {
        return m_ownState ? *m_ownState : m_state;
    }

    /// See TopologyLayout::folded.
    [[nodiscard]] const std::map<NodeId, NodeId>& folded() const { return m_folded; }

private:
    void removeHidden(const Staging&, const trace::Trace*);
    void foldMembers(const std::vector<NodeId>& group, const Vocabulary&);
    void foldState();

    const trace::RunInfo& m_about;
    const trace::ClusterState& m_state;
    std::optional<trace::RunInfo> m_ownAbout;
    std::optional<trace::ClusterState> m_ownState;
    std::map<NodeId, NodeId> m_folded;
};

} // namespace lightcone::render

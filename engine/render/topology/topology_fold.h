#pragma once

#include "engine/render/topology/topology.h"

#include <map>
#include <optional>

namespace lightcone::render {

/// For each node, what a picture says of it: its tier, life, role, epoch and faults. Nodes with the
/// same text look the same.
std::map<NodeId, std::string> appearanceKeysOf(const trace::RunInfo&, const trace::ClusterState&,
                                               const TopologyOptions&);

/// Whether the node is selected, lit, or leads, and so is drawn however many there are.
bool isAlwaysDrawn(const trace::RunInfo&, const trace::NodeState&, const TopologyOptions&);

/// The cluster as the nodes' picture shows it: with short names or a lesson's, without what the
/// lesson hides, and with one card for equal members if there are too many for the room.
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

#pragma once

#include "engine/protocols/partitioning/partitioning.h"

namespace lightcone::protocols::partitioning {

/// The base class of the roles. A role is a temporary object that wraps a node for one call. Each
/// role's header lists the node's fields that the role uses.
class RoleView
{
public:
    using Moment = node::Moment;
    using Out = Partitioning::Out;

    explicit RoleView(Partitioning& node)
        : m_node(node)
    {
    }

protected:
    [[nodiscard]] NodeId self() const { return m_node.self(); }
    [[nodiscard]] const Parameters& parameters() const { return m_node.parameters(); }
    [[nodiscard]] bool hasBug(Mistake mistake) const { return parameters().mistake == mistake; }
    [[nodiscard]] NodeId mapService() const { return m_node.mapService(); }
    [[nodiscard]] std::string nameOf(NodeId node) const { return m_node.nameOf(node); }

    /// Applies a write in memory and on disk. This is the only way to change the directory and the
    /// holdings.
    void commit(Write&& write, Out& out) { m_node.commit(std::move(write), out); }

    Partitioning& m_node;
    const Placement& m_placement = m_node.placement();
};

} // namespace lightcone::protocols::partitioning

#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/value.h"
#include "engine/node/invariant.h"
#include "engine/trace/state.h"

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::query {

/// The nodes of a cluster at one moment, for queries. Clients are not included.
class ClusterView
{
public:
    ClusterView() = default;
    ClusterView(const ClusterView&) = delete;
    ClusterView& operator=(const ClusterView&) = delete;
    virtual ~ClusterView() = default;

    [[nodiscard]] virtual std::size_t size() const = 0;
    [[nodiscard]] virtual NodeId id(std::size_t index) const = 0;
    [[nodiscard]] virtual trace::Life life(std::size_t index) const = 0;

    /// Returns one field of a node's state, valid until the cluster changes. The value does not
    /// exist() if the node never started or has no such field.
    [[nodiscard]] virtual const describe::Value& field(std::size_t index,
                                                       std::string_view name) const = 0;
    [[nodiscard]] virtual Instant now() const = 0;
};

/// A ClusterView of a recorded or computed trace::ClusterState.
class RecordedCluster final : public ClusterView
{
public:
    explicit RecordedCluster(const trace::ClusterState& state);

    [[nodiscard]] std::size_t size() const override { return m_nodes.size(); }
    [[nodiscard]] NodeId id(std::size_t index) const override { return m_nodes[index]->id; }
    [[nodiscard]] trace::Life life(std::size_t index) const override
    {
        return m_nodes[index]->life;
    }
    [[nodiscard]] const describe::Value& field(std::size_t index,
                                               std::string_view name) const override;
    [[nodiscard]] Instant now() const override { return m_now; }

private:
    std::vector<const trace::NodeState*> m_nodes;
    Instant m_now;
};

/// A ClusterView of a running simulation. Fields are converted to values on demand, and cached
/// until their node takes a step, so a query after every step only rereads what has changed.
class RunningCluster final : public ClusterView
{
public:
    /// Updates the nodes. `stepped` is the only node that has changed since the previous call, or
    /// NodeId {} if any node may have changed.
    void update(std::span<const node::Sight> sights, std::span<const bool> paused, Instant now,
                NodeId stepped);

    [[nodiscard]] std::size_t size() const override { return m_rows.size(); }
    [[nodiscard]] NodeId id(std::size_t index) const override { return m_rows[index].sight.id; }
    [[nodiscard]] trace::Life life(std::size_t index) const override;
    [[nodiscard]] const describe::Value& field(std::size_t index,
                                               std::string_view name) const override;
    [[nodiscard]] Instant now() const override { return m_now; }

private:
    struct NodeEntry
    {
        node::Sight sight;
        bool paused = false;
        mutable std::map<std::string, describe::Value, std::less<>> fields;
    };

    std::vector<NodeEntry> m_rows;
    Instant m_now{};
};

} // namespace lightcone::analysis::query

#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/trace/state_source.h"

#include <algorithm>
#include <map>
#include <string>

namespace lightcone::lessons {

/// A view of the members that advances from moment to moment. Describing whole states after each
/// step is slow, so running members are asked only for single fields. Everything else comes from
/// `setup`, an older state.
class LazyClusterView final : public analysis::query::ClusterView
{
public:
    explicit LazyClusterView(const trace::ClusterState& setup)
        : m_setup(setup)
    {
    }

    void advanceTo(const trace::MemberFields& fields, Instant now)
    {
        m_source = &fields;
        m_now = now;
        for (const auto member : fields.changed()) {
            m_fields.erase(member);
        }
    }

    [[nodiscard]] std::size_t size() const override
    {
        const auto isMember = [](const trace::NodeState& node) { return !isClient(node.id); };
        return static_cast<std::size_t>(std::ranges::partition_point(m_setup.nodes, isMember)
                                        - m_setup.nodes.begin());
    }

    [[nodiscard]] NodeId id(std::size_t index) const override { return m_setup.nodes[index].id; }
    [[nodiscard]] Instant now() const override { return m_now; }
    [[nodiscard]] trace::Life life(std::size_t index) const override
    {
        return m_setup.nodes[index].life;
    }

    [[nodiscard]] const describe::Value& field(std::size_t index,
                                               std::string_view name) const override
    {
        const auto& node = m_setup.nodes[index];
        if (const auto* last =
                node.life == trace::Life::Crashed ? node.state.find(name) : nullptr) {
            return *last;
        }
        auto& known = m_fields[node.id];
        const auto found = known.find(name);
        return found != known.end()
            ? found->second
            : known.emplace(name, m_source->field(node.id, name)).first->second;
    }

private:
    const trace::ClusterState& m_setup;
    const trace::MemberFields* m_source = nullptr;
    Instant m_now{};
    mutable std::map<NodeId, std::map<std::string, describe::Value, std::less<>>> m_fields;
};

} // namespace lightcone::lessons

#include "engine/trace/state_source.h"

#include "engine/describe/codec.h"

namespace lightcone::trace {

namespace {

/// Provides the members' fields from a fully decoded ClusterState.
class DescribedFields final : public MemberFields
{
public:
    explicit DescribedFields(const ClusterState& state)
        : m_state(state)
    {
        for (const auto& node : state.nodes) {
            if (!isClient(node.id)) {
                m_members.push_back(node.id);
            }
        }
    }

    [[nodiscard]] std::span<const NodeId> changed() const override { return m_members; }

    [[nodiscard]] describe::Value field(NodeId member, std::string_view name) const override
    {
        const auto* node = m_state.node(member);
        const bool up = node != nullptr && (node->life == Life::Up || node->life == Life::Paused);
        const auto* value = up && node->state.exists() ? node->state.find(name) : nullptr;
        return value != nullptr ? *value : describe::Value();
    }

private:
    const ClusterState& m_state;
    std::vector<NodeId> m_members;
};

} // namespace

void StateRecorder::recordPatch(EventId id, const NodeState& condition,
                                const describe::ShapePtr& shape, BytesView state, describe::Pieces)
{
    recordNode(id, condition, shape, state);
}

void StateRecorder::recordMachine(EventId id, const NodeState& condition,
                                  const describe::ShapePtr& shape, describe::Object state)
{
    Bytes bytes;
    ByteWriter writer(bytes);
    describe::encode(*state.layout, state.address, writer);
    recordNode(id, condition, shape, bytes);
}

void StateRecorder::recordCluster(const ClusterState& state)
{
    Bytes bytes;
    for (const auto& each : state.nodes) {
        bytes.clear();
        if (each.state.exists()) {
            describe::encode(each.state, bytes);
        }
        recordNode(state.event, each, each.state.shape(), bytes);
    }
    for (const auto& each : state.flights) {
        recordFlight(state.event, each.message, each.due, each.held);
    }
    recordLinks(state.event, state.links);
    recordRules(state.event, state.rules);
}

void StateSource::visit(std::span<const EventId> events,
                        const std::function<bool(EventId, const ClusterState&)>& see) const
{
    for (const auto event : events) {
        if (!see(event, at(event))) {
            return;
        }
    }
}

void StateSource::visitFields(std::span<const EventId> events,
                              const std::function<bool(EventId, const MemberFields&)>& see) const
{
    visit(events, [&](EventId event, const ClusterState& state) {
        return see(event, DescribedFields(state));
    });
}

void StateSource::replayChanges(EventId first, EventId last, StateRecorder& recorder) const
{
    for (auto number = first.value - 1; number <= last.value; ++number) {
        recorder.recordCluster(at(EventId(number)));
    }
}

} // namespace lightcone::trace

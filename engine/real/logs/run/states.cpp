#include "engine/real/logs/run/states.h"

#include "engine/real/logs/run/scalar.h"
#include "engine/trace/state_log.h"

#include <algorithm>
#include <map>

namespace lightcone::real::logs {
namespace {

using describe::ShapeKind;
using trace::Kind;
using trace::Life;

constexpr std::size_t maxRoles = 64;

describe::Tone toneOfRole(std::string_view role)
{
    using describe::Tone;
    const auto among = [&](std::initializer_list<std::string_view> all) {
        return std::ranges::contains(all, role);
    };
    return among({"leader", "primary", "master", "coordinator"}) ? Tone::Strong
        : among({"candidate", "preCandidate"})                   ? Tone::Busy
        : among({"follower", "backup", "replica", "secondary"})  ? Tone::Calm
                                                                 : Tone::Neutral;
}

/// Returns an enum of the field's values, or null if the field has too many values to be a role.
describe::ShapePtr roleShapeOf(const RunDraft& runDraft, std::uint32_t field)
{
    NameTable names;
    names.add(raftRoleNames[0]);
    for (const auto& setting : runDraft.settings) {
        if (setting.field == field
            && names.add(std::get<std::string_view>(setting.value)) >= maxRoles) {
            return nullptr;
        }
    }
    // For Raft, include all of Raft's roles, because a query may name a role that never occurs in
    // this run.
    const auto isRafts = [&](std::size_t i) {
        return std::ranges::contains(raftRoleNames, names[i]);
    };
    describe::Shape shape{ShapeKind::Enum, "Role"};
    const bool raft = names.size() == 1 || isRafts(1);
    for (const auto name : std::span(raftRoleNames).first(raft ? raftRoleNames.size() : 1)) {
        shape.enumerators.push_back({std::string(name), toneOfRole(name)});
    }
    for (std::size_t i = 1; i < names.size(); ++i) {
        if (!raft || !isRafts(i)) {
            shape.enumerators.push_back({names[i], toneOfRole(names[i])});
        }
    }
    return std::make_shared<const describe::Shape>(std::move(shape));
}

void encodeSetting(const Scalar& value, const describe::Shape& shape, Bytes& bytes)
{
    if (shape.kind == ShapeKind::Enum) {
        const auto found = std::ranges::find(shape.enumerators, std::get<std::string_view>(value),
                                             &describe::EnumeratorShape::name);
        ByteWriter(bytes).varint(static_cast<std::uint64_t>(found - shape.enumerators.begin()));
    } else if (shape.kind == ShapeKind::Optional) {
        bytes += '\1';
        encodeScalar(value, shape.of->kind, bytes);
    } else {
        encodeScalar(value, shape.kind, bytes);
    }
}

/// Writes the nodes' states to the StateLog, and records the role bands of the lanes. Each field is
/// stored as a separate part of its node's state.
class StateWriter
{
public:
    StateWriter(describe::ShapePtr shape, trace::Trace& trace, trace::StateLog& log,
                std::size_t members)
        : m_trace(trace)
        , m_log(log)
        , m_shape(std::move(shape))
        , m_lanes(trace.lanes(), m_shape)
        , m_members(members,
                    {Life::NotStarted,
                     std::vector(m_shape->fields.size(), Bytes(1, '\0'))}) // 0: no value
    {
    }

    void write(RunDraft& runDraft, std::span<const std::uint32_t> ids)
    {
        std::ranges::stable_sort(runDraft.settings, {},
                                 [&](const auto& each) { return ids[each.event.value]; });
        begin();
        std::map<NodeId, EventId> lastEvents;
        forEach(m_trace, EventId(1), EventId(m_trace.size()),
                [&](EventId id, const auto& event) { lastEvents[event.node] = id; });
        auto setting = runDraft.settings.begin();
        forEach(m_trace, EventId(1), EventId(m_trace.size()), [&](EventId id, const auto& event) {
            passLink(id, event);
            bool changed = passLife(id, event);
            for (; setting != runDraft.settings.end() && ids[setting->event.value] == id.value;
                 ++setting) {
                changed |=
                    passSetting(id, event.node, *setting, runDraft.fieldNames[setting->field]);
            }
            if (changed) {
                m_lanes.recordStep(id, event.node, fieldOf(event.node, m_lanes.roleField()),
                                   fieldOf(event.node, m_lanes.epochField()));
                endBandsOfEndedLogs(lastEvents);
            }
        });
    }

    /// Ends the leader band of a node whose log has ended, once another node leads a later epoch.
    /// The node's state still keeps the values of its last line.
    void endBandsOfEndedLogs(const std::map<NodeId, EventId>& lastEvents)
    {
        auto& track = m_trace.lanes();
        while (m_changesSeen < track.size()) {
            const auto change = track[m_changesSeen++];
            m_leaders.erase(change.node);
            if (change.tone != describe::Tone::Strong || change.life != Life::Up) {
                continue;
            }
            for (const auto& [node, former] : m_leaders) {
                if (former.epoch < change.epoch && lastEvents.at(node) < change.event) {
                    track.append({change.event, node, Life::Up});
                }
            }
            m_leaders[change.node] = change;
        }
    }

private:
    struct Member
    {
        Life life;
        std::vector<Bytes> fields;
    };

    /// Records the initial states. A log can begin at any time, so a node counts as up from the
    /// run's first event, unless its own first event is a start.
    void begin()
    {
        std::vector<std::optional<Kind>> firsts(m_members.size());
        forEach(m_trace, EventId(1), EventId(m_trace.size()), [&](EventId, const auto& event) {
            if (!isClient(event.node) && !firsts[event.node.value]) {
                firsts[event.node.value] = event.kind;
            }
        });
        for (std::uint32_t id = 1; id < m_members.size(); ++id) {
            for (std::size_t field = 0; field < m_shape->fields.size(); ++field) {
                m_log.recordStatePart({}, NodeId(id), field, m_members[id].fields[field]);
            }
            if (firsts[id] != Kind::Start) {
                m_members[id].life = Life::Up;
                m_log.recordLife(EventId(1), NodeId(id), Life::Up);
                m_lanes.recordLifeChange(EventId(1), NodeId(id), Kind::Start);
            }
        }
        std::vector<NodeId> clients;
        for (std::uint32_t i = 1; i <= m_trace.about().clients.size(); ++i) {
            clients.push_back(clientId(i));
        }
        m_log.recordClients({}, std::move(clients));
        m_log.setComplete();
    }

    void passLink(EventId id, const trace::Event& event)
    {
        if (event.kind != Kind::Cut && event.kind != Kind::Heal) {
            return;
        }
        m_log.recordLink(id, {event.node, event.peer, event.kind == Kind::Cut});
        if (event.detail == static_cast<std::uint8_t>(trace::Direction::Both)) {
            m_log.recordLink(id, {event.peer, event.node, event.kind == Kind::Cut});
        }
    }

    bool passLife(EventId id, const trace::Event& event)
    {
        const auto life =
            event.node && !isClient(event.node) ? trace::lifeAfter(event.kind) : std::nullopt;
        if (!life || std::exchange(m_members[event.node.value].life, *life) == *life) {
            return false;
        }
        m_lanes.recordLifeChange(id, event.node, event.kind);
        return true;
    }

    bool passSetting(EventId id, NodeId node, const FieldSetting& setting, std::string_view name)
    {
        const auto index = *m_shape->fieldIndex(name);
        Bytes bytes;
        encodeSetting(setting.value, *m_shape->fields[index].shape, bytes);
        auto& known = m_members[node.value].fields[index];
        if (known == bytes) {
            return false;
        }
        known = bytes;
        m_log.recordStatePart(id, node, index, std::move(bytes));
        return true;
    }

    [[nodiscard]] describe::Value fieldOf(NodeId node, std::string_view name) const
    {
        const auto index = name.empty() ? std::nullopt : m_shape->fieldIndex(name);
        return index ? describe::decodeValue(m_shape->fields[*index].shape,
                                             m_members[node.value].fields[*index])
                           .value()
                     : describe::Value();
    }

    trace::Trace& m_trace;
    trace::StateLog& m_log;
    describe::ShapePtr m_shape;
    trace::LaneRecorder m_lanes;
    std::uint64_t m_changesSeen = 0;
    std::map<NodeId, trace::LaneChange> m_leaders;
    std::vector<Member> m_members; ///< indexed by NodeId
};

} // namespace

describe::ShapePtr stateShapeOf(const RunDraft& runDraft)
{
    std::vector<std::optional<ShapeKind>> kinds(runDraft.facets.size());
    for (const auto& setting : runDraft.settings) {
        auto& kind = kinds[setting.field];
        kind = commonKind(kind.value_or(kindOf(setting.value)), kindOf(setting.value));
    }
    describe::Shape state{ShapeKind::Record, "State"};
    for (std::uint32_t field = 0; field < kinds.size(); ++field) {
        const auto kind = kinds[field].value_or(ShapeKind::Text);
        auto facet = runDraft.facets[field];
        const bool isRole = facet == describe::Facet::Role
            && std::ranges::all_of(runDraft.settings, [&](const FieldSetting& each) {
                                return each.field != field || kindOf(each.value) == ShapeKind::Text;
                            });
        auto shape = isRole ? roleShapeOf(runDraft, field) : nullptr;
        facet = facet == describe::Facet::Role && !shape ? describe::Facet::Badge : facet;
        if (!shape && kind == ShapeKind::Node) {
            shape = describe::shapeOfKind(kind);
        } else if (!shape) {
            shape = std::make_shared<const describe::Shape>(
                describe::Shape{.kind = ShapeKind::Optional, .of = describe::shapeOfKind(kind)});
        }
        state.fields.push_back({runDraft.fieldNames[field], shape, facet});
    }
    // Put the role and epoch fields first, regardless of the order in which lines set them.
    std::ranges::stable_sort(state.fields, {}, [](const describe::FieldShape& field) {
        return field.facet == describe::Facet::Role ? 0
            : field.facet == describe::Facet::Epoch ? 1
                                                    : 2;
    });
    return std::make_shared<const describe::Shape>(std::move(state));
}

std::shared_ptr<const trace::StateSource> statesOf(RunDraft& runDraft,
                                                   const describe::ShapePtr& state,
                                                   std::span<const std::uint32_t> ids,
                                                   const std::shared_ptr<trace::Trace>& trace)
{
    const auto log = std::make_shared<trace::StateLog>();
    StateWriter(state, *trace, *log, runDraft.members.size()).write(runDraft, ids);
    return std::make_shared<const trace::LoggedStates>(trace, log);
}

} // namespace lightcone::real::logs

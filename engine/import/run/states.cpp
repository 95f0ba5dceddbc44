#include "engine/import/run/states.h"

#include "engine/import/run/scalar.h"

#include <algorithm>

namespace lightcone::importing {
namespace {

using describe::ShapeKind;
using trace::Kind;
using trace::Life;

constexpr std::size_t mostRoles = 64;
constexpr std::size_t flightsInBlock = 256;
constexpr std::uint32_t neverEnds = ~0U;

describe::Tone toneOfRole(std::string_view role)
{
    using describe::Tone;
    const auto among = [&](std::initializer_list<std::string_view> all) {
        return std::ranges::count(all, role) > 0;
    };
    return among({"leader", "primary", "master", "coordinator"}) ? Tone::Strong
        : among({"candidate", "preCandidate"})                   ? Tone::Busy
        : among({"follower", "backup", "replica", "secondary"})  ? Tone::Calm
                                                                 : Tone::Neutral;
}

/// Nothing if the field has too many values for a role.
describe::ShapePtr roleShapeOf(const Draft& draft, std::uint32_t field)
{
    NameTable names;
    names.add(raftRoleNames[0]);
    for (const auto& setting : draft.settings) {
        if (setting.field == field
            && names.add(std::get<std::string_view>(setting.value)) >= mostRoles) {
            return nullptr;
        }
    }
    // A query about Raft may name a role that this run lacks.
    const auto isRafts = [&](std::size_t i) {
        return std::ranges::count(raftRoleNames, names[i]) > 0;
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

/// The values that something takes, by event.
template <class T>
class Course
{
public:
    /// False if the value is the same as before.
    bool put(std::uint32_t event, T value)
    {
        if (!m_changes.empty() && m_changes.back().second == value) {
            return false;
        }
        m_changes.emplace_back(event, value);
        return true;
    }

    [[nodiscard]] T at(std::uint64_t event, T before) const
    {
        const auto after = std::ranges::upper_bound(m_changes, event, {}, &Change::first);
        return after == m_changes.begin() ? before : std::prev(after)->second;
    }

    [[nodiscard]] T last(T before) const
    {
        return m_changes.empty() ? before : m_changes.back().second;
    }

private:
    using Change = std::pair<std::uint32_t, T>;
    std::vector<Change> m_changes;
};

/// Each field of each node has its own course, so a state costs what changes in it.
class ImportedStates final : public trace::StateSource
{
public:
    ImportedStates(Draft& draft, describe::ShapePtr shape, std::span<const std::uint32_t> ids,
                   const std::shared_ptr<trace::Trace>& trace)
        : m_trace(trace)
        , m_shape(std::move(shape))
        , m_members(draft.members.size())
    {
        for (auto& member : m_members) {
            member.fields.resize(m_shape->fields.size());
        }
        std::ranges::stable_sort(draft.settings, {},
                                 [&](const auto& each) { return ids[each.mark.value]; });
        trace::LaneRecorder lanes(trace->lanes(), m_shape);
        startUnseen(lanes);
        auto setting = draft.settings.begin();
        forEach(*trace, EventId(1), EventId(trace->size()), [&](EventId id, const auto& event) {
            const auto number = static_cast<std::uint32_t>(id.value);
            passMessage(number, event);
            passLink(number, event);
            bool changed = passLife(number, event, lanes);
            for (; setting != draft.settings.end() && ids[setting->mark.value] == number;
                 ++setting) {
                changed |=
                    passSetting(number, event.node, *setting, draft.fieldNames[setting->field]);
            }
            if (changed) {
                m_changes.push_back(number);
                lanes.stepped(id, event.node, fieldAt(id, event.node, lanes.roleField()),
                              fieldAt(id, event.node, lanes.epochField()));
            }
        });
        m_blockEnds.resize(m_flights.size() / flightsInBlock + 1);
        for (std::size_t i = 0; i < m_flights.size(); ++i) {
            auto& end = m_blockEnds[i / flightsInBlock];
            end = std::max(end, m_flights[i].second);
        }
    }

    [[nodiscard]] trace::ClusterState at(EventId id) const override
    {
        id = std::min(id, EventId(m_trace->size()));
        trace::ClusterState state{id, id ? (*m_trace)[id].at : Instant{}};
        for (const auto& member : m_trace->about().members) {
            auto node = conditionAt(id, member.id);
            if (node.life != Life::NotStarted) {
                node.state = describe::decodeValue(m_shape, bytesAt(id, member.id)).value();
            }
            state.nodes.push_back(std::move(node));
        }
        for (std::uint32_t i = 1; i <= m_trace->about().clients.size(); ++i) {
            state.nodes.push_back({clientId(i), Life::Up});
        }
        state.flights = flightsAt(id);
        state.links = linksAt(id);
        return state;
    }

    void tell(EventId first, EventId last, trace::StateRecorder& recorder) const override
    {
        const EventId before(first.value - 1);
        for (const auto& member : m_trace->about().members) {
            tellMember(before, member.id, recorder);
        }
        for (std::uint32_t i = 1; i <= m_trace->about().clients.size(); ++i) {
            recorder.node(before, {clientId(i), Life::Up}, nullptr, {});
        }
        recorder.links(before, linksAt(before));
        for (std::size_t i = 0; !before && last && i < m_trace->about().members.size(); ++i) {
            tellMember(first, m_trace->about().members[i].id, recorder);
        }
        const auto end = std::ranges::upper_bound(m_changes, last.value);
        for (auto each = std::ranges::lower_bound(m_changes, first.value); each < end; ++each) {
            const EventId id(*each);
            const auto& event = (*m_trace)[id];
            if (isLinkEvent(event)) {
                recorder.links(id, linksAt(id));
            }
            if (event.node && !isClient(event.node)) {
                tellMember(id, event.node, recorder);
            }
        }
    }

private:
    struct Member
    {
        Course<Life> life;
        Course<std::uint32_t> step;
        std::vector<Course<std::string_view>> fields;
    };

    static bool isLinkEvent(const trace::Event& event)
    {
        return event.kind == Kind::Cut || event.kind == Kind::Heal;
    }

    /// A log begins anywhere. So a node has been up from the run's first event on, unless its own
    /// first event is its start.
    void startUnseen(trace::LaneRecorder& lanes)
    {
        std::vector<std::optional<Kind>> firsts(m_members.size());
        forEach(*m_trace, EventId(1), EventId(m_trace->size()), [&](EventId, const auto& event) {
            if (!isClient(event.node) && !firsts[event.node.value]) {
                firsts[event.node.value] = event.kind;
            }
        });
        for (std::uint32_t id = 1; id < m_members.size(); ++id) {
            if (firsts[id] != Kind::Start) {
                m_members[id].life.put(1, Life::Up);
                lanes.lived(EventId(1), NodeId(id), Kind::Start);
            }
        }
    }

    void passMessage(std::uint32_t number, const trace::Event& event)
    {
        if (event.kind == Kind::Send || event.kind == Kind::Duplicate) {
            m_flights.emplace_back(number, neverEnds);
        } else if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
            const auto flight =
                std::ranges::lower_bound(m_flights, event.cause.value, {}, &Span::first);
            if (flight != m_flights.end() && flight->first == event.cause.value) {
                flight->second = std::min(flight->second, number);
            }
        }
    }

    void passLink(std::uint32_t number, const trace::Event& event)
    {
        if (!isLinkEvent(event)) {
            return;
        }
        m_links[{event.node, event.peer}].put(number, event.kind == Kind::Cut);
        if (event.detail == static_cast<std::uint8_t>(trace::Direction::Both)) {
            m_links[{event.peer, event.node}].put(number, event.kind == Kind::Cut);
        }
        m_changes.push_back(number);
    }

    bool passLife(std::uint32_t number, const trace::Event& event, trace::LaneRecorder& lanes)
    {
        if (!event.node || isClient(event.node)) {
            return false;
        }
        auto& member = m_members[event.node.value];
        if (isStep(event)) {
            member.step.put(number, number);
        }
        const auto kind = event.kind;
        const auto before = member.life.last(Life::NotStarted);
        const bool runs = kind == Kind::Start || kind == Kind::Restart || kind == Kind::Resume;
        const auto life = kind == Kind::Crash ? Life::Crashed
            : kind == Kind::Pause             ? Life::Paused
            : runs                            ? Life::Up
                                              : before;
        if (life == before) {
            return false;
        }
        lanes.lived(EventId(number), event.node, kind);
        return member.life.put(number, life);
    }

    bool passSetting(std::uint32_t number, NodeId node, const FieldSetting& setting,
                     std::string_view name)
    {
        const auto index = *m_shape->fieldIndex(name);
        Bytes bytes;
        encodeSetting(setting.value, *m_shape->fields[index].shape, bytes);
        auto& course = m_members[node.value].fields[index];
        return course.last({}) != bytes && course.put(number, m_values.keep(bytes));
    }

    [[nodiscard]] std::string_view fieldBytes(EventId id, NodeId node, std::size_t field) const
    {
        return m_members[node.value].fields[field].at(id.value, {"\0", 1}); // none, or unknown
    }

    [[nodiscard]] describe::Value fieldAt(EventId id, NodeId node, std::string_view name) const
    {
        const auto index = name.empty() ? std::nullopt : m_shape->fieldIndex(name);
        return index
            ? describe::decodeValue(m_shape->fields[*index].shape, fieldBytes(id, node, *index))
                  .value()
            : describe::Value();
    }

    [[nodiscard]] Bytes bytesAt(EventId id, NodeId node) const
    {
        Bytes bytes;
        for (std::size_t field = 0; field < m_shape->fields.size(); ++field) {
            bytes += fieldBytes(id, node, field);
        }
        return bytes;
    }

    [[nodiscard]] trace::NodeState conditionAt(EventId id, NodeId node) const
    {
        const auto& member = m_members[node.value];
        return {.id = node,
                .life = member.life.at(id.value, Life::NotStarted),
                .lastStep = EventId(member.step.at(id.value, 0))};
    }

    void tellMember(EventId id, NodeId node, trace::StateRecorder& recorder) const
    {
        const auto condition = conditionAt(id, node);
        const bool started = condition.life != Life::NotStarted;
        recorder.node(id, condition, started ? m_shape : nullptr,
                      started ? bytesAt(id, node) : Bytes());
    }

    [[nodiscard]] std::vector<trace::LinkState> linksAt(EventId id) const
    {
        std::vector<trace::LinkState> links;
        for (const auto& [ends, cut] : m_links) {
            if (cut.at(id.value, false)) {
                links.push_back({ends.first, ends.second, true});
            }
        }
        return links;
    }

    [[nodiscard]] std::vector<trace::Flight> flightsAt(EventId id) const
    {
        std::vector<trace::Flight> flights;
        for (std::size_t i = 0; i < m_flights.size() && m_flights[i].first <= id.value; ++i) {
            const auto [send, end] = m_flights[i];
            if (m_blockEnds[i / flightsInBlock] <= id.value) {
                i += flightsInBlock - 1;
            } else if (end > id.value) {
                const auto& event = (*m_trace)[EventId(send)];
                flights.push_back(
                    {EventId(send), event.node, event.peer,
                     static_cast<trace::Channel>(event.detail), event.payload, event.request,
                     event.at, end == neverEnds ? Instant::max() : (*m_trace)[EventId(end)].at});
            }
        }
        std::ranges::stable_sort(flights, {}, &trace::Flight::due);
        return flights;
    }

    using Span = std::pair<std::uint32_t, std::uint32_t>;

    trace::TracePtr m_trace;
    describe::ShapePtr m_shape;
    std::vector<Member> m_members; ///< by id
    TextStore m_values;
    std::map<std::pair<NodeId, NodeId>, Course<bool>> m_links;
    std::vector<std::uint32_t> m_changes; ///< the events that change a member or a link
    std::vector<Span> m_flights; ///< from the send to the end
    std::vector<std::uint32_t> m_blockEnds; ///< the latest end in each block of flights
};

} // namespace

describe::ShapePtr stateShapeOf(const Draft& draft)
{
    std::vector<std::optional<ShapeKind>> kinds(draft.facets.size());
    for (const auto& setting : draft.settings) {
        auto& kind = kinds[setting.field];
        kind = commonKind(kind.value_or(kindOf(setting.value)), kindOf(setting.value));
    }
    describe::Shape state{ShapeKind::Record, "State"};
    for (std::uint32_t field = 0; field < kinds.size(); ++field) {
        const auto kind = kinds[field].value_or(ShapeKind::Text);
        auto facet = draft.facets[field];
        const bool isRole = facet == describe::Facet::Role
            && std::ranges::all_of(draft.settings, [&](const FieldSetting& each) {
                                return each.field != field || kindOf(each.value) == ShapeKind::Text;
                            });
        auto shape = isRole ? roleShapeOf(draft, field) : nullptr;
        facet = facet == describe::Facet::Role && !shape ? describe::Facet::Badge : facet;
        if (!shape && kind == ShapeKind::Node) {
            shape = describe::shapeOfKind(kind);
        } else if (!shape) {
            shape = std::make_shared<const describe::Shape>(
                describe::Shape{.kind = ShapeKind::Optional, .of = describe::shapeOfKind(kind)});
        }
        state.fields.push_back({draft.fieldNames[field], shape, facet});
    }
    // Role and epoch come first, whichever line came first.
    std::ranges::stable_sort(state.fields, {}, [](const describe::FieldShape& field) {
        return field.facet == describe::Facet::Role ? 0
            : field.facet == describe::Facet::Epoch ? 1
                                                    : 2;
    });
    return std::make_shared<const describe::Shape>(std::move(state));
}

std::shared_ptr<const trace::StateSource> statesOf(Draft& draft, const describe::ShapePtr& state,
                                                   std::span<const std::uint32_t> ids,
                                                   const std::shared_ptr<trace::Trace>& trace)
{
    return std::make_shared<const ImportedStates>(draft, state, ids, trace);
}

} // namespace lightcone::importing

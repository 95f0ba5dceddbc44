#include "engine/describe/printable.h"
#include "engine/describe/to_value.h"
#include "engine/trace/field_finder.h"
#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/formats/writers.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/index.h"
#include "engine/trace/logged.h"

#include <boost/json/serialize.hpp>
#include <boost/json/string.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>
#include <vector>

namespace lightcone::trace::formats {

namespace {

std::string jsonText(std::string_view text)
{
    return describe::printable(boost::json::serialize(boost::json::string(text)));
}

/// Formats an instant in microseconds, with three decimals for the nanoseconds.
std::string microseconds(Instant at)
{
    const auto count = at.time_since_epoch().count();
    const auto size =
        count < 0 ? 0 - static_cast<std::uint64_t>(count) : static_cast<std::uint64_t>(count);
    return fmt::format("{}{}.{:03}", count < 0 ? "-" : "", size / 1000, size % 1000);
}

/// A value of a state field, which the export shows as a counter track.
struct CounterSample
{
    EventId event;
    NodeId node;
    std::string name;
    std::int64_t value = 0;
    /// If set, the sample is a change of the node's role instead of a counter value.
    std::string role{};
};

/// Finds the changes of roles, epochs and commit indices, without decoding the other fields of the
/// states.
class CounterReader final : public StateRecorder, public FieldFilter
{
public:
    void read(const StateSource& states, EventId first, EventId last)
    {
        changes.clear();
        states.replayChanges(first, last, *this);
    }

    void recordNode(EventId event, const NodeState& node, const describe::ShapePtr& shape,
                    BytesView state) override
    {
        recordPatch(event, node, shape, state, {});
    }

    void recordPatch(EventId event, const NodeState& node, const describe::ShapePtr& shape,
                     BytesView state, describe::Pieces pieces) override
    {
        auto& known = knownOf(node.id, shape);
        if (known.fields.empty()
            || !known.finder.find(*shape, std::ranges::max(known.fields) + 1, state, pieces)) {
            return;
        }
        for (const auto index : known.fields) {
            const auto& field = shape->fields[index];
            if (const auto value =
                    describe::decodeValue(field.shape, known.finder.field(state, index))) {
                add(event, node.id, field.name, *value);
            }
        }
    }

    void recordMachine(EventId event, const NodeState& node, const describe::ShapePtr& shape,
                       describe::Object state) override
    {
        for (const auto index : knownOf(node.id, shape).fields) {
            const auto& name = shape->fields[index].name;
            add(event, node.id, name, describe::fieldToValue(*state.layout, state.address, name));
        }
    }

    [[nodiscard]] bool wants(const describe::FieldShape& field) const override
    {
        return field.facet == describe::Facet::Epoch || field.facet == describe::Facet::Committed
            || field.facet == describe::Facet::Role;
    }

    void recordFlight(EventId, EventId, Instant, bool) override { }
    void recordLinks(EventId, const std::vector<LinkState>&) override { }
    void recordRules(EventId, const std::vector<std::string>&) override { }

    std::vector<CounterSample> changes;

private:
    struct NodeFields
    {
        describe::ShapePtr shape{};
        std::vector<std::size_t> fields{};
        FieldFinder finder{};
    };

    NodeFields& knownOf(NodeId node, const describe::ShapePtr& shape)
    {
        auto& known = m_known[node];
        if (known.shape != shape) {
            known = {shape};
            for (const auto facet :
                 {describe::Facet::Epoch, describe::Facet::Committed, describe::Facet::Role}) {
                if (const auto index = shape ? shape->fieldWith(facet) : std::nullopt) {
                    known.fields.push_back(*index);
                }
            }
        }
        return known;
    }

    void add(EventId event, NodeId member, const std::string& name, const describe::Value& value)
    {
        if (value.exists() && value.kind() == describe::ShapeKind::Enum) {
            // Roles are not deduplicated here, because a node can restart with the same role. The
            // writer drops the repetitions.
            changes.push_back({event, member, name, 0, std::string(value.name())});
            return;
        }
        if (!value.exists() || !value.isNumber()) {
            return;
        }
        const auto number = value.asInt();
        const auto [known, isNew] = m_newest.try_emplace({member, name}, number);
        if (isNew || known->second != number) {
            known->second = number;
            changes.push_back({event, member, name, number});
        }
    }

    std::map<NodeId, NodeFields> m_known;
    std::map<std::pair<NodeId, std::string>, std::int64_t> m_newest;
};

constexpr int stepThread = 1;
constexpr int sendThread = 2;
/// Notes have their own thread, because Perfetto hides an instant event that begins together with a
/// slice of the same thread.
constexpr int noteThread = 3;

class ChromeWriter
{
public:
    ChromeWriter(const ExportRange& excerpt, std::ostream& out)
        : m_excerpt(&excerpt)
        , m_out(&out)
        , m_formatter(excerpt.trace->about())
        , m_index(TracePtr(TracePtr{}, excerpt.trace))
    {
        m_index.readEvents();
    }

    Result<void> write()
    {
        *m_out << "{\"displayTimeUnit\":\"ns\",\"otherData\":{\"protocol\":"
               << jsonText(m_excerpt->trace->about().card.id)
               << ",\"seed\":" << jsonText(std::to_string(m_excerpt->trace->about().seed))
               << "},\n\"traceEvents\":[";
        nameProcesses();
        auto written = forEachExported(*m_excerpt, *m_out, [this](EventId id, const Event& event) {
            writeCurves(id);
            writeEvent(id, event);
        });
        if (written && m_excerpt->last >= m_excerpt->first) {
            writeCurves(m_excerpt->last);
        }
        closeSpans();
        *m_out << "\n]}\n";
        return written;
    }

private:
    static std::uint32_t process(NodeId node) { return node.value; }

    void row(const std::string& fields)
    {
        *m_out << (m_first ? "\n{" : ",\n{") << fields << "}";
        m_first = false;
    }

    void nameProcesses()
    {
        std::set<NodeId> nodes;
        const auto& about = m_excerpt->trace->about();
        for (const auto& member : about.members) {
            nodes.insert(member.id);
        }
        for (std::uint32_t i = 1; i <= about.clients.size(); ++i) {
            nodes.insert(clientId(i));
        }
        for (const auto node : m_index.nodes()) {
            nodes.insert(node);
        }
        nodes.erase(NodeId{});
        int order = 0;
        for (const auto node : nodes) {
            const auto pid = process(node);
            row(fmt::format(R"("ph":"M","name":"process_name","pid":{},"args":{{"name":{}}})", pid,
                            jsonText(m_formatter.name(node))));
            row(fmt::format(R"("ph":"M","name":"process_sort_index","pid":{},)"
                            R"("args":{{"sort_index":{}}})",
                            pid, order++));
            for (const auto& [thread, name] :
                 {std::pair(stepThread, "steps"), std::pair(sendThread, "sends"),
                  std::pair(noteThread, "notes")}) {
                row(fmt::format(R"("ph":"M","name":"thread_name","pid":{},"tid":{},)"
                                R"("args":{{"name":"{}"}})",
                                pid, thread, name));
            }
        }
    }

    [[nodiscard]] bool asked(EventId id) const
    {
        return id && id >= m_excerpt->first && id <= m_excerpt->last
            && (!m_excerpt->filter || m_excerpt->filter(id, (*m_excerpt->trace)[id]));
    }

    /// A step takes no virtual time. It is drawn one microsecond long, or shorter if the next event
    /// comes sooner, so that it can be clicked and arrows can start there.
    [[nodiscard]] Duration length(EventId id, const Event& event) const
    {
        constexpr Duration maximum{1000};
        constexpr Duration minimum{1};
        auto next = m_index.nextOf(event.node, id);
        for (int i = 0; i < 64 && next && (*m_excerpt->trace)[next].at <= event.at; ++i) {
            next = m_index.nextOf(event.node, next);
        }
        const auto gap = next ? (*m_excerpt->trace)[next].at - event.at : maximum;
        return std::clamp(gap, minimum, maximum);
    }

    /// Writes a slice, which includes its end of a message arrow. A separate flow event would not
    /// work, because Perfetto binds it to the last of several slices that begin together.
    void slice(EventId id, const Event& event, int thread, const char* category, EventId arrow = {})
    {
        row(fmt::format(
            R"("ph":"X","cat":"{}","name":{},"pid":{},"tid":{},"ts":{},"dur":{}{},"args":{{"event":{},"cause":{}{},"payload":{}}})",
            category, jsonText(m_formatter.sentenceWithLogLine(event)), process(event.node), thread,
            microseconds(event.at), microseconds(Instant(length(id, event))),
            arrow ? fmt::format(R"(,"bind_id":"{:#x}","{}":true)", arrow.value,
                                arrow == id ? "flow_out" : "flow_in")
                  : "",
            id.value, event.cause.value,
            isCauseGuessed(*m_excerpt->trace, id)   ? R"(,"causeIsGuess":true)"
                : isInferred(*m_excerpt->trace, id) ? R"(,"inferred":true)"
                                                    : "",
            jsonText(m_formatter.payloadText(event))));
    }

    /// Ends the node's span on a track, and begins one with this name unless the name is empty.
    void switchSpan(NodeId node, const std::string& track, const std::string& name, Instant at)
    {
        auto& open = m_spans[{node, track}];
        if (open == name) {
            return;
        }
        for (const auto& [phase, text] : {std::pair('e', open), std::pair('b', name)}) {
            if (!text.empty()) {
                row(fmt::format(
                    R"("ph":"{}","cat":"state","name":{},"id":{},"pid":{},"tid":{},"ts":{})", phase,
                    jsonText(text), jsonText(fmt::format("{} {}", node.value, track)),
                    process(node), stepThread, microseconds(at)));
            }
        }
        open = name;
    }

    void followFaults(const Event& event)
    {
        const auto followLink = [&](NodeId from, NodeId to) {
            switchSpan(from, fmt::format("link {}", to.value),
                       event.kind == Kind::Cut ? "cut off from " + m_formatter.name(to) : "",
                       event.at);
        };
        if (event.kind == Kind::Crash) {
            switchSpan(event.node, "role", "", event.at);
            switchSpan(event.node, "life", "crashed", event.at);
        } else if (event.kind == Kind::Pause) {
            switchSpan(event.node, "life", "paused", event.at);
        } else if (event.kind == Kind::Restart || event.kind == Kind::Resume) {
            switchSpan(event.node, "life", "", event.at);
        } else if ((event.kind == Kind::Cut || event.kind == Kind::Heal) && event.node
                   && event.peer) {
            followLink(event.node, event.peer);
            if (event.detail != static_cast<std::uint8_t>(Direction::OneWay)) {
                followLink(event.peer, event.node);
            }
        }
    }

    void instant(const Event& event, char scope)
    {
        row(fmt::format(R"("ph":"i","cat":{},"name":{},"pid":{},"tid":{},"ts":{},"s":"{}")",
                        jsonText(kindName(event.kind)),
                        jsonText(m_formatter.sentenceWithLogLine(event)), process(event.node),
                        noteThread, microseconds(event.at), event.node ? scope : 'g'));
    }

    void operation(char phase, RequestId request, const std::string& name, Instant at)
    {
        row(fmt::format(
            R"("ph":"{}","cat":"operation","name":{},"id":"{}.{}","pid":{},"tid":{},"ts":{})",
            phase, jsonText(name), request.client.value, request.sequence, process(request.client),
            stepThread, microseconds(at)));
    }

    void writeMessage(EventId id, const Event& event)
    {
        const auto end = m_index.endOf(id);
        const bool arrives = asked(end) && (*m_excerpt->trace)[end].kind == Kind::Deliver;
        slice(id, event, sendThread, "send", arrives ? id : EventId());
    }

    void writeEvent(EventId id, const Event& event)
    {
        switch (event.kind) {
        case Kind::Send:
        case Kind::Duplicate:
            writeMessage(id, event);
            break;
        case Kind::Deliver:
            slice(id, event, stepThread, "step",
                  asked(event.cause) && m_index.endOf(event.cause) == id ? event.cause : EventId());
            break;
        case Kind::Start:
        case Kind::Restart:
        case Kind::Timer:
            slice(id, event, stepThread, "step");
            break;
        case Kind::Request:
            if (m_open.emplace(event.request, m_formatter.payloadSummary(event)).second) {
                operation('b', event.request, m_formatter.payloadSummary(event), event.at);
            }
            break;
        case Kind::Reply:
            if (const auto open = m_open.find(event.request); open != m_open.end()) {
                operation('e', event.request, open->second, event.at);
                m_open.erase(open);
            }
            break;
        case Kind::Note:
            instant(event, 't');
            break;
        case Kind::Write:
        case Kind::Sync:
            instant(event, 't');
            break;
        default:
            instant(event, 'p');
        }
        followFaults(event);
        m_now = std::max(m_now, event.at);
    }

    /// Ends all open spans at the end of the run: roles, faults and operations without a response.
    void closeSpans()
    {
        for (const auto& [place, name] : m_spans) {
            switchSpan(place.first, place.second, "", m_now);
        }
        for (const auto& [request, name] : m_open) {
            operation('e', request, name, m_now);
        }
    }

    /// Writes the counter and role changes up to an event. The states are read in batches.
    void writeCurves(EventId upTo)
    {
        if (m_excerpt->states == nullptr) {
            return;
        }
        constexpr std::uint64_t interval = 65536;
        while (m_heard < upTo) {
            writeCurves(m_heard);
            const auto first = std::max(m_heard.value + 1, m_excerpt->first.value);
            const EventId last(std::min(first + interval - 1, m_excerpt->last.value));
            m_nextCurve = 0;
            m_curves.read(*m_excerpt->states, EventId(first), last);
            m_heard = last;
        }
        for (; m_nextCurve < m_curves.changes.size() && m_curves.changes[m_nextCurve].event <= upTo;
             ++m_nextCurve) {
            const auto& curve = m_curves.changes[m_nextCurve];
            const auto event = std::max(curve.event, m_excerpt->first);
            const auto& happened = (*m_excerpt->trace)[event];
            m_now = std::max(m_now, happened.at);
            if (!curve.role.empty()) {
                if (happened.kind != Kind::Crash || happened.node != curve.node) {
                    switchSpan(curve.node, "role", curve.role, happened.at);
                }
                continue;
            }
            row(fmt::format(R"("ph":"C","name":{},"pid":{},"ts":{},"args":{{"value":{}}})",
                            jsonText(curve.name), process(curve.node), microseconds(happened.at),
                            curve.value));
        }
    }

    const ExportRange* m_excerpt;
    std::ostream* m_out;
    EventTextFormatter m_formatter;
    EventIndex m_index;
    bool m_first = true;
    Instant m_now{};
    std::map<RequestId, std::string> m_open;
    /// The name of the open span, by node and track.
    std::map<std::pair<NodeId, std::string>, std::string> m_spans;
    CounterReader m_curves;
    std::size_t m_nextCurve = 0;
    EventId m_heard{};
};

} // namespace

Result<void> writeChrome(const ExportRange& asked, std::ostream& out)
{
    const auto excerpt = clampedToTrace(asked);
    return ChromeWriter(excerpt, out).write();
}

} // namespace lightcone::trace::formats

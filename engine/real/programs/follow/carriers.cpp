#include "engine/real/programs/follow/carriers.h"

#include "engine/core/ascii.h"
#include "engine/describe/json.h"
#include "engine/node/effects.h"
#include "engine/real/programs/maelstrom/services.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <unordered_map>

namespace lightcone::real::programs {

using describe::ShapeKind;
using trace::Kind;

namespace {

std::optional<std::int64_t> wholeNumberOf(const describe::Value& value)
{
    if (!value.exists() || value.isEmptyOptional()) {
        return std::nullopt;
    }
    const auto& held = value.held();
    if (held.kind() == ShapeKind::Int) {
        return held.asInt();
    }
    if (held.kind() == ShapeKind::UInt && std::in_range<std::int64_t>(held.asUInt())) {
        return static_cast<std::int64_t>(held.asUInt());
    }
    constexpr double largestExact = 9e15;
    if (held.kind() == ShapeKind::Real && std::abs(held.asReal()) < largestExact
        && held.asReal() == std::floor(held.asReal())) {
        return static_cast<std::int64_t>(held.asReal());
    }
    return std::nullopt;
}

/// Calls found(number) for the numbers in a text that is a number, a list of them, or JSON.
template <class Found>
void forNumbersInText(std::string_view text, const Found& found)
{
    const auto isLetter = ascii::isAlpha;
    const bool isJson = text.starts_with('[') || text.starts_with('{');
    if (!isJson && std::ranges::any_of(text, isLetter)) {
        return;
    }
    for (std::size_t at = 0; at < text.size();) {
        std::int64_t number = 0;
        const auto [end, error] = std::from_chars(&text[at], text.data() + text.size(), number);
        if (error == std::errc() && (at == 0 || !isLetter(text[at - 1]))) {
            found(number);
        }
        at = std::max(at + 1, static_cast<std::size_t>(end - text.data()));
    }
}

bool isOfChannel(const trace::Event& event, trace::Channel channel)
{
    return event.detail == static_cast<std::uint8_t>(channel) && event.payload;
}

/// Fills a ValueCarriers from the events of a trace, in one pass.
class CarrierReader
{
public:
    CarrierReader(ValueCarriers& into, const SetContents& holdings)
        : m_into(&into)
    {
        for (const auto& [value, added] : holdings.added) {
            const auto hits = into.hits.find(value);
            m_valueIndices[value] = m_hits.size();
            m_arrivals[added.arrival] = m_hits.size();
            m_hits.push_back(hits != into.hits.end() ? &hits->second : nullptr);
        }
    }

    void take(EventId id, const trace::Event& event)
    {
        const bool leaves = event.kind == Kind::Send || event.kind == Kind::Duplicate;
        if (leaves && isOfChannel(event, trace::Channel::Message)) {
            send(id, event);
        } else if (event.kind == Kind::Crash) {
            m_into->crashes[event.node].push_back(id);
        } else if (const auto arrival = m_arrivals.find(id); arrival != m_arrivals.end()) {
            knownTo(event.node)[arrival->second] = true;
        } else if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
            end(id, event);
        }
    }

    /// Marks the fields that always had the same number as constants, even if that number happens
    /// to equal one of the workload's values.
    void finish()
    {
        constexpr std::uint64_t enough = 5;
        for (std::size_t i = 0; i < m_uses.size(); ++i) {
            if (!m_uses[i].varies && m_uses[i].count >= enough && m_hits.size() >= enough
                && m_varied) {
                m_into->fields[i].holdsValues = false;
            }
        }
    }

private:
    struct FieldUsage
    {
        std::uint64_t count = 0;
        std::int64_t first = 0;
        bool varies = false;
    };
    struct Flight
    {
        std::size_t hop = 0;
        std::vector<std::size_t> newValues{}; ///< the values that the receiver did not have yet
    };

    std::vector<bool>& knownTo(NodeId node)
    {
        return m_known.try_emplace(node, m_hits.size()).first->second;
    }

    std::uint32_t fieldOf(const std::string& path)
    {
        const auto [place, isNew] =
            m_fields.try_emplace(path, static_cast<std::uint32_t>(m_fields.size()));
        if (isNew) {
            m_into->fields.push_back({path});
            m_uses.emplace_back();
        }
        return place->second;
    }

    void send(EventId id, const trace::Event& event)
    {
        ++m_into->messageCounts[{event.peer, event.node}];
        m_flight = &m_flights[id];
        m_flight->hop = m_into->hops.size();
        m_into->hops.push_back({id, {}, event.node, event.peer});
        m_sender = &knownTo(event.node);
        m_receiver = &knownTo(event.peer);
        walk(event.payload->describe(), fieldOf(std::string(event.payload->name())));
    }

    void end(EventId id, const trace::Event& event)
    {
        const auto flight = m_flights.find(event.cause);
        if (flight == m_flights.end()) {
            return;
        }
        auto& hop = m_into->hops[flight->second.hop];
        hop.end = id;
        hop.arrived = event.kind == Kind::Deliver;
        if (hop.arrived) {
            auto& known = knownTo(hop.to);
            for (const auto place : flight->second.newValues) {
                known[place] = true;
            }
        }
        m_flights.erase(flight);
    }

    void walk(const describe::Value& value, std::uint32_t field)
    {
        if (!value.exists()) {
            return;
        }
        const auto& children = value.children();
        const auto below = [&](const std::string& name) {
            return fieldOf(m_into->fields[field].path + name);
        };
        if (value.kind() == ShapeKind::Text) {
            forNumbersInText(value.asText(), [&](std::int64_t each) { found(each, field); });
        } else if (value.kind() == ShapeKind::Record) {
            for (std::size_t i = 0; i < children.size(); ++i) {
                if (const auto& part = value.shape()->fields[i];
                    part.facet != describe::Facet::Detail) {
                    walk(children[i], below("." + part.name));
                }
            }
        } else if (!children.empty()) {
            const auto keys = value.kind() == ShapeKind::Map ? below(" (keys)") : field;
            for (std::size_t i = 0; i < children.size(); ++i) {
                walk(children[i], i % 2 == 0 ? keys : field);
            }
        } else if (const auto number = wholeNumberOf(value)) {
            found(*number, field);
        }
    }

    void found(std::int64_t number, std::uint32_t field)
    {
        auto& use = m_uses[field];
        use.first = use.count++ == 0 ? number : use.first;
        use.varies = use.varies || number != use.first;
        const auto place = m_valueIndices.find(number);
        const bool received = place != m_valueIndices.end() && (*m_sender)[place->second];
        if (!received) {
            m_into->fields[field].holdsValues = false;
            return;
        }
        m_varied = m_varied || use.varies;
        if (!(*m_receiver)[place->second]) {
            m_flight->newValues.push_back(place->second);
        }
        if (auto* hits = m_hits[place->second]) {
            hits->push_back({static_cast<std::uint32_t>(m_flight->hop), field});
        }
    }

    ValueCarriers* m_into;
    /// Maps each value to its index. It is never iterated, so its order does not matter.
    std::unordered_map<std::int64_t, std::size_t> m_valueIndices;
    /// The occurrences of each value, by value index; nullptr for a value that is not followed.
    std::vector<std::vector<ValueCarriers::Occurrence>*> m_hits;
    std::map<EventId, std::size_t> m_arrivals;
    std::map<NodeId, std::vector<bool>> m_known; ///< the values that each node has, by value index
    std::map<std::string, std::uint32_t> m_fields;
    std::vector<FieldUsage> m_uses; ///< by field
    bool m_varied = false; ///< true once any field has had two different numbers
    std::map<EventId, Flight> m_flights;

    // The message that is being read:
    Flight* m_flight = nullptr;
    const std::vector<bool>* m_sender = nullptr;
    const std::vector<bool>* m_receiver = nullptr;
};

std::set<std::int64_t> valuesOfRead(const describe::Value& body)
{
    std::set<std::int64_t> values;
    for (const auto* name : {"messages", "value"}) {
        const auto* list = body.find(name);
        if (list == nullptr || list->isEmptyOptional()) {
            continue;
        }
        for (const auto& each : list->held().children()) {
            if (const auto number = wholeNumberOf(each)) {
                values.insert(*number);
            }
        }
    }
    return values;
}

std::map<NodeId, std::vector<NodeId>> neighboursInTopology(const trace::RunInfo& about,
                                                           const describe::Value& body)
{
    std::map<NodeId, std::vector<NodeId>> neighbours;
    const auto* topology = body.find("topology");
    for (const auto& member : about.members) {
        const auto* list = topology != nullptr ? topology->find(member.name) : nullptr;
        const auto names = list != nullptr ? describe::toJson(*list) : boost::json::value();
        for (const auto& other : about.members) {
            if (names.is_array()
                && std::ranges::contains(names.get_array(), boost::json::value(other.name))) {
                neighbours[member.id].push_back(other.id);
            }
        }
    }
    return neighbours;
}

} // namespace

std::optional<std::int64_t> wholeNumberIn(const describe::Value& body, std::string_view field)
{
    const auto* found = body.exists() ? body.find(field) : nullptr;
    return found != nullptr ? wholeNumberOf(*found) : std::nullopt;
}

SetContents::SetContents(const trace::Trace& trace, EventId last)
{
    for (const auto& member : trace.about().members) {
        if (!std::ranges::contains(MaelstromServices::names, member.name)) {
            programs.push_back(member.id);
        }
    }
    std::map<EventId, std::int64_t> byRequest;
    std::map<RequestId, EventId> answers;
    std::map<NodeId, EventId> replies;
    EventId topology;
    trace::forEach(trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
        if (!topology && isClient(event.node) && event.payload
            && event.payload->name() == "topology") {
            topology = id;
        } else if (event.kind == Kind::Request && event.payload
                   && event.payload->name() != "read") {
            const auto body = event.payload->describe();
            const auto value = wholeNumberIn(body, body.find("message") ? "message" : "element");
            if (value && added.try_emplace(*value, Addition{id}).second) {
                order.push_back(*value);
                byRequest[id] = *value;
            }
        } else if (event.kind == Kind::Deliver && event.cause
                   && byRequest.contains(trace[event.cause].cause)) {
            added[byRequest[trace[event.cause].cause]].arrival = id;
        } else if (event.kind == Kind::Send && isOfChannel(event, trace::Channel::Reply)) {
            answers[event.request] = id;
        } else if (event.kind == Kind::Reply && event.payload
                   && event.detail == static_cast<std::uint8_t>(node::Answer::Done)) {
            if (const auto value = byRequest.find(event.cause); value != byRequest.end()) {
                added[value->second].acknowledged = true;
            } else if (event.payload->name() == "read_ok") {
                const auto answer = answers.find(event.request);
                reads[event.peer] = {event.cause, answer != answers.end() ? answer->second : id};
                replies[event.peer] = id;
            }
        }
    });
    if (topology) {
        neighbours = neighboursInTopology(trace.about(), trace[topology].payload->describe());
    }
    for (const auto& [node, reply] : replies) {
        reads[node].values = valuesOfRead(trace[reply].payload->describe());
    }
}

std::optional<bool> SetContents::lastReadContains(NodeId node, std::int64_t value) const
{
    const auto read = reads.find(node);
    if (read == reads.end()) {
        return std::nullopt;
    }
    const bool holds = read->second.values.contains(value);
    return holds || read->second.request > added.at(value).request ? std::optional(holds)
                                                                   : std::nullopt;
}

std::vector<std::int64_t> SetContents::lost() const
{
    std::vector<std::int64_t> values;
    for (const auto value : order) {
        const auto any = [&](bool requested) {
            return std::ranges::any_of(
                programs, [&](NodeId node) { return lastReadContains(node, value) == requested; });
        };
        if (any(false) && (added.at(value).acknowledged || any(true))) {
            values.push_back(value);
        }
    }
    return values;
}

ValueCarriers::ValueCarriers(const trace::Trace& trace, EventId last, const SetContents& holdings,
                             const std::vector<std::int64_t>& requested)
{
    for (const auto value : requested) {
        hits[value] = {};
    }
    CarrierReader reader(*this, holdings);
    trace::forEach(trace, EventId(1), last,
                   [&](EventId id, const trace::Event& event) { reader.take(id, event); });
    reader.finish();
}

} // namespace lightcone::real::programs

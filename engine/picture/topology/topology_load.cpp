#include "engine/picture/topology/topology_load.h"

#include "engine/describe/described.h"
#include "engine/node/effects.h"

#include <algorithm>
#include <functional>
#include <string>

namespace lightcone::picture {

using describe::Facet;
using describe::ShapeKind;
using describe::Tone;
using describe::Value;
using trace::Kind;

namespace {

using namespace std::chrono_literals;

/// How many events are searched for the beginnings of requests; a few seconds of a busy run.
constexpr std::uint64_t mostSearched = 20'000;
constexpr Duration lately = 100ms;
constexpr int manyRequests = 10; ///< this many recent requests count as load
constexpr int mostHops = 3; ///< between a message and the one that named its request

std::optional<std::uint64_t> parameter(const trace::About& about, const std::string& name)
{
    const auto* value = about.parameters.exists() ? about.parameters.find(name) : nullptr;
    const bool number =
        value != nullptr && value->held().exists() && value->held().kind() == ShapeKind::UInt;
    return number ? std::optional(value->held().asUInt()) : std::nullopt;
}

std::uint32_t lastTier(const trace::About& about)
{
    std::uint32_t last = 0;
    for (const auto& member : about.members) {
        last = std::max(last, member.tier);
    }
    return last;
}

/// The times at which the elements of a list or map began to wait; empty if they have no instants.
/// Maps keyed by node describe other nodes, not requests.
std::vector<Instant> beginningsIn(const Value& field)
{
    const auto& held = field.held();
    if (!held.exists()) {
        return {};
    }
    const bool map = held.kind() == ShapeKind::Map;
    const auto& element = held.shape()->of;
    const bool records = (map || held.kind() == ShapeKind::List) && element
        && element->kind == ShapeKind::Record
        && !(map && held.shape()->key->kind == ShapeKind::Node);
    if (!records) {
        return {};
    }
    const auto since = std::ranges::find_if(
        element->fields, [](const auto& each) { return each.shape->kind == ShapeKind::Instant; });
    if (since == element->fields.end()) {
        return {};
    }
    const auto place = static_cast<std::size_t>(since - element->fields.begin());
    std::vector<Instant> instants;
    const auto& children = held.children();
    for (std::size_t i = map ? 1 : 0; i < children.size(); i += map ? 2 : 1) {
        instants.push_back(children[i].children()[place].asInstant());
    }
    return instants;
}

/// One list, or all lists together, has an element for each request in the queue.
std::vector<Instant> beginningsOf(const Value& state, std::uint64_t length)
{
    std::vector<Instant> all;
    for (const auto& field : state.children()) {
        auto some = beginningsIn(field);
        if (some.size() == length) {
            return some;
        }
        all.insert(all.end(), some.begin(), some.end());
    }
    return all.size() == length ? all : std::vector<Instant>{};
}

} // namespace

std::optional<Queue> queueOf(const trace::About& about, const trace::NodeState& node, Instant now)
{
    const auto field =
        node.state.exists() ? node.state.shape()->fieldWith(Facet::Level) : std::nullopt;
    if (!field) {
        return std::nullopt;
    }
    const auto& level = node.state.children()[*field].held();
    Queue queue;
    if (!level.exists()) {
        return std::nullopt;
    }
    if (level.kind() == ShapeKind::UInt) {
        queue.length = level.asUInt();
    } else if (level.isNumber()) {
        queue.length = static_cast<std::uint64_t>(std::max(0.0, level.asReal()));
    } else {
        queue.length =
            level.kind() == ShapeKind::Map ? level.children().size() / 2 : level.children().size();
    }
    const auto member = std::ranges::find(about.members, node.id, &node::Member::id);
    if (member != about.members.end() && member->tier == lastTier(about)) {
        queue.bound = parameter(about, node.state.shape()->fields[*field].name + "Limit");
    }
    if (queue.length > 0) {
        for (const auto since : beginningsOf(node.state, queue.length)) {
            // The state has the instants of the node's own clock.
            queue.waits.push_back(std::max(Duration{}, now + node.clockOffset - since));
        }
        std::ranges::sort(queue.waits, std::greater<>());
    }
    return queue;
}

Duration patienceOf(const trace::About& about)
{
    const auto* timeout = about.parameters.exists() ? about.parameters.find("timeout") : nullptr;
    const bool known = timeout != nullptr && timeout->held().exists()
        && timeout->held().kind() == ShapeKind::Duration
        && timeout->held().asDuration() > Duration{};
    return known ? timeout->held().asDuration() : Duration(250ms);
}

Ink waitInk(Duration waited, Duration patience)
{
    return waited * 4 < patience ? Ink::Calm : waited * 3 < patience * 2 ? Ink::Cursor : Ink::Bad;
}

Fares::Fares(const trace::About& about, const trace::Trace* trace, EventId event, Instant now)
    : m_trace(trace)
    , m_event(event)
    , m_now(now)
    , m_patience(patienceOf(about))
{
}

const Fares::Fields& Fares::fieldsOf(const node::Payload& payload)
{
    const auto& shape = payload.shape();
    const auto [place, isNew] = m_fields.try_emplace({shape.get(), payload.tag()});
    if (!isNew) {
        return place->second;
    }
    const auto* record = shape.get();
    if (record->kind == ShapeKind::Variant && payload.tag() < record->fields.size()) {
        record = record->fields[payload.tag()].shape.get();
    }
    for (std::size_t i = 0; record->kind == ShapeKind::Record && i < record->fields.size(); ++i) {
        const auto& field = *record->fields[i].shape;
        const auto has = [&](Tone tone) {
            return std::ranges::count(field.enumerators, tone, &describe::EnumeratorShape::tone)
                > 0;
        };
        if (field.kind == ShapeKind::Enum && has(Tone::Good) && has(Tone::Bad)) {
            place->second.outcome = i;
        } else if (field.kind == ShapeKind::Request) {
            place->second.request = i;
        }
    }
    return place->second;
}

std::optional<Fare> Fares::of(const trace::Flight& flight)
{
    const Fare served{Fare::Kind::Served, Ink::Good};
    const Fare refused{Fare::Kind::Refused, Ink::Bad};
    if (flight.channel == trace::Channel::Reply && flight.payload) {
        const bool isRefusal = flight.payload->name() == describe::shapeOf<node::Refusal>()->name;
        return isRefusal ? refused : served;
    }
    if (const auto field = flight.payload ? fieldsOf(*flight.payload).outcome : std::nullopt) {
        const auto message = flight.payload->describe();
        const auto& outcome = message.held().children()[*field];
        const auto& all = outcome.shape()->enumerators;
        return outcome.asUInt() < all.size() && all[outcome.asUInt()].tone == Tone::Good ? served
                                                                                         : refused;
    }
    auto request = flight.request ? flight.request : requestIn(flight.payload);
    request = request ? request : requestBehind(flight.message);
    if (!request || m_trace == nullptr) {
        return std::nullopt;
    }
    findBeginnings();
    const auto begun = m_begun.find(request);
    // A request that began before the searched events has waited for long.
    return Fare{Fare::Kind::Waits,
                begun == m_begun.end() ? Ink::Bad : waitInk(m_now - begun->second, m_patience)};
}

bool Fares::isUnderLoad() const
{
    auto id = m_trace != nullptr ? std::min(m_event.value, m_trace->size()) : 0;
    int requests = 0;
    for (int looked = 0; id > 0 && looked < 5000 && requests < manyRequests; --id, ++looked) {
        const auto& event = (*m_trace)[EventId(id)];
        if (event.at + lately < m_now) {
            break;
        }
        requests += event.kind == Kind::Request ? 1 : 0;
    }
    return requests >= manyRequests;
}

RequestId Fares::requestIn(const node::PayloadPtr& payload)
{
    const auto field = payload ? fieldsOf(*payload).request : std::nullopt;
    return field ? payload->describe().held().children()[*field].asRequest() : RequestId{};
}

/// A message may name only a ticket. Then an earlier message that caused it names the request.
RequestId Fares::requestBehind(EventId message)
{
    const auto known = [this](EventId id) {
        return m_trace != nullptr && id && id.value <= m_trace->size();
    };
    for (int hop = 0; hop < mostHops && known(message); ++hop) {
        const auto step = (*m_trace)[message].cause;
        if (!known(step) || (*m_trace)[step].kind != Kind::Deliver) {
            return {};
        }
        message = (*m_trace)[step].cause;
        if (!known(message)) {
            return {};
        }
        const auto& sent = (*m_trace)[message];
        if (const auto request = sent.request ? sent.request : requestIn(sent.payload)) {
            return request;
        }
    }
    return {};
}

void Fares::findBeginnings()
{
    if (std::exchange(m_searched, true) || m_trace == nullptr) {
        return;
    }
    const auto last = std::min(m_event.value, m_trace->size());
    for (auto id = last; id > 0 && last - id < mostSearched; --id) {
        const auto& event = (*m_trace)[EventId(id)];
        if (event.kind == Kind::Request && event.request) {
            m_begun.emplace(event.request, event.at);
        }
    }
}

} // namespace lightcone::picture

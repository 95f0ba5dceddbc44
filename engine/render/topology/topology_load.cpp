#include "engine/render/topology/topology_load.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/analysis/requests/requests.h"
#include "engine/describe/described.h"
#include "engine/node/effects.h"

#include <algorithm>

namespace lightcone::render {

using describe::ShapeKind;
using describe::Tone;
using trace::Kind;

namespace {

using namespace std::chrono_literals;

/// How many events are searched for the beginnings of requests; a few seconds of a busy run.
constexpr std::uint64_t maxSearched = 20'000;
constexpr Duration lately = 100ms;
constexpr std::size_t manyRequests = 10; ///< this many recent requests count as load
/// How many causal hops to search backwards for the message that names a request.
constexpr int maxHops = 3;

} // namespace

Duration requestTimeoutOf(const trace::RunInfo& about)
{
    const auto* timeout = about.parameters.exists() ? about.parameters.find("timeout") : nullptr;
    const bool known = timeout != nullptr && timeout->held().exists()
        && timeout->held().kind() == ShapeKind::Duration
        && timeout->held().asDuration() > Duration{};
    return known ? timeout->held().asDuration() : Duration(250ms);
}

ColorRole waitColor(Duration waited, Duration timeout)
{
    return waited * 4 < timeout    ? ColorRole::Calm
        : waited * 3 < timeout * 2 ? ColorRole::Cursor
                                   : ColorRole::Bad;
}

RequestStatusFinder::RequestStatusFinder(const trace::RunInfo& about, const trace::Trace* trace,
                                         EventId event, Instant now)
    : m_trace(trace)
    , m_event(event)
    , m_now(now)
    , m_timeout(requestTimeoutOf(about))
{
}

const RequestStatusFinder::FieldIndices& RequestStatusFinder::fieldsOf(const node::Payload& payload)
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
            return std::ranges::contains(field.enumerators, tone, &describe::EnumeratorShape::tone);
        };
        if (field.kind == ShapeKind::Enum && has(Tone::Good) && has(Tone::Bad)) {
            place->second.outcome = i;
        } else if (field.kind == ShapeKind::Request) {
            place->second.request = i;
        }
    }
    return place->second;
}

std::optional<RequestStatus> RequestStatusFinder::statusOf(const trace::InFlightMessage& flight)
{
    const RequestStatus served{RequestStatus::Kind::Served, ColorRole::Good};
    const RequestStatus refused{RequestStatus::Kind::Refused, ColorRole::Bad};
    if (flight.channel == trace::Channel::Reply && flight.payload) {
        const bool isRefusal = flight.payload->name() == describe::shapeOf<node::Refusal>()->name;
        const bool hasFailed =
            m_trace != nullptr && analysis::requests::failureOf(m_trace->about(), *flight.payload);
        return isRefusal || hasFailed ? refused : served;
    }
    if (const auto field = flight.payload ? fieldsOf(*flight.payload).outcome : std::nullopt) {
        const auto message = flight.payload->describe();
        const auto& outcome = message.held().children()[*field];
        const auto& all = outcome.shape()->enumerators;
        return outcome.asUInt() < all.size() && all[outcome.asUInt()].tone == Tone::Good ? served
                                                                                         : refused;
    }
    auto request = flight.request ? flight.request : requestIn(flight.payload);
    request = request ? request : requestOfMessage(flight.message);
    if (!request || m_trace == nullptr) {
        return std::nullopt;
    }
    findStartTimes();
    const auto begun = m_begun.find(request);
    // A request that began before the searched events has waited a long time, so it is red.
    return RequestStatus{RequestStatus::Kind::Waits,
                         begun == m_begun.end() ? ColorRole::Bad
                                                : waitColor(m_now - begun->second, m_timeout)};
}

bool RequestStatusFinder::isUnderLoad() const
{
    return m_trace != nullptr
        && analysis::requests::RequestModel(*m_trace, m_event).begunSince(m_now - lately).size()
        >= manyRequests;
}

RequestId RequestStatusFinder::requestIn(const node::PayloadPtr& payload)
{
    const auto field = payload ? fieldsOf(*payload).request : std::nullopt;
    return field ? payload->describe().held().children()[*field].asRequest() : RequestId{};
}

/// Finds a message's request by following its causes backwards. This is needed if the message
/// carries only a protocol's own ticket number instead of the request ID.
RequestId RequestStatusFinder::requestOfMessage(EventId message)
{
    const auto known = [this](EventId id) {
        return m_trace != nullptr && id && id.value <= m_trace->size();
    };
    for (int hop = 0; hop < maxHops && known(message); ++hop) {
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

void RequestStatusFinder::findStartTimes()
{
    if (std::exchange(m_searched, true) || m_trace == nullptr) {
        return;
    }
    const auto last = std::min(m_event.value, m_trace->size());
    for (auto id = last; id > 0 && last - id < maxSearched; --id) {
        const auto& event = (*m_trace)[EventId(id)];
        if (event.kind == Kind::Request && event.request) {
            m_begun.emplace(event.request, event.at);
        }
    }
}

} // namespace lightcone::render

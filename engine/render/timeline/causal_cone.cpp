#include "engine/render/timeline/causal_cone.h"

#include "engine/trace/request_index.h"
#include "engine/trace/vector_clocks.h"

#include <algorithm>
#include <limits>

namespace lightcone::render {

namespace {

using trace::isLocal;

/// Follows the chain of causes past events that belong to no node, such as a duplicated message or
/// a user's action. Returns the first event that belongs to a node, or `apex` if that comes first.
EventId originOf(const trace::Trace& trace, EventId id, EventId apex)
{
    while (id && id != apex && !isLocal(trace[id])) {
        id = trace[id].cause;
    }
    return id;
}

/// Returns the event's cause if it is on another node, such as a Send or a client's request.
/// Otherwise returns no event.
EventId fromElsewhere(const trace::Trace& trace, const trace::Event& event, EventId apex)
{
    const auto cause = originOf(trace, event.cause, apex);
    return cause && trace[cause].node != event.node ? cause : EventId{};
}

} // namespace

CausalCone CausalCone::pastOf(const TimelineIndex& index, EventId apex)
{
    CausalCone cone;
    if (!apex || apex.value > index.size()) {
        return cone;
    }
    const auto& trace = index.trace();
    cone.m_apex = apex;
    // An event that belongs to no node has the same causal past as its cause.
    const auto origin = originOf(trace, apex, {});

    auto& past = cone.m_pastTo;
    if (origin) {
        past[trace[origin].node] = origin.value;
    }
    // The search can stop when the past is known for every node that has earlier events.
    const auto nodes = index.index().nodes();
    const auto settledBelow = [&](std::uint64_t number) {
        return std::ranges::all_of(nodes, [&](NodeId node) {
            if (!node) {
                return true;
            }
            const auto known = past.find(node);
            const auto reached = known != past.end() ? known->second : 0;
            const auto newest = index.index().previousOf(node, EventId(number));
            return reached >= newest.value;
        });
    };
    for (auto number = origin.value; number > 0; --number) {
        if (number % 1024 == 0 && settledBelow(number)) {
            break;
        }
        const auto& event = trace[EventId(number)];
        const auto known = past.find(event.node);
        if (known == past.end() || number > known->second || !isLocal(event)) {
            continue;
        }
        if (const auto cause = fromElsewhere(trace, event, {})) {
            auto& reached = past[trace[cause].node];
            reached = std::max(reached, cause.value);
        }
    }
    return cone;
}

CausalCone CausalCone::of(const TimelineIndex& index, EventId apex)
{
    auto cone = pastOf(index, apex);
    if (!cone.m_apex) {
        return cone;
    }
    const auto& trace = index.trace();
    const auto home = trace[apex].node;
    if (isClient(home)) {
        cone.m_request = trace[apex].request;
    }
    const auto nodes = index.index().nodes();
    auto& future = cone.m_futureFrom;
    if (isLocal(trace[apex])) {
        future[home] = apex.value;
    }
    const auto reachedAll = [&](std::uint64_t number) {
        return std::ranges::all_of(nodes, [&](NodeId node) {
            return !node || future.contains(node) || !index.index().nextOf(node, EventId(number));
        });
    };
    for (auto number = apex.value + 1; number <= index.size(); ++number) {
        if (number % 1024 == 0 && reachedAll(number)) {
            break;
        }
        const auto& event = trace[EventId(number)];
        if (future.contains(event.node) || !isLocal(event)) {
            continue;
        }
        const auto cause = originOf(trace, event.cause, apex);
        if (cause && (cause == apex || trace[cause].node != event.node)) {
            const auto from = future.find(trace[cause].node);
            if (cause == apex || (from != future.end() && cause.value >= from->second)) {
                future[event.node] = number;
            }
        }
    }
    return cone;
}

CausalCone CausalCone::past() const
{
    auto cone = *this;
    cone.m_futureFrom.clear();
    cone.m_request = {};
    return cone;
}

bool CausalCone::contains(const trace::Trace& trace, EventId id) const
{
    if (id == m_apex) {
        return true;
    }
    if (m_request.client) {
        return belongsToRequest(trace, id, m_request);
    }
    const auto origin = originOf(trace, id, m_apex);
    return origin && (origin == m_apex || contains(trace[origin].node, origin));
}

EventId CausalCone::endOfPast(NodeId node) const
{
    const auto known = m_pastTo.find(node);
    return known != m_pastTo.end() ? EventId(known->second) : EventId{};
}

EventId CausalCone::beginOfFuture(NodeId node) const
{
    const auto known = m_futureFrom.find(node);
    return known != m_futureFrom.end() ? EventId(known->second) : EventId{};
}

bool CausalCone::inPast(NodeId node, EventId id) const
{
    const auto known = m_pastTo.find(node);
    return known != m_pastTo.end() && id.value <= known->second;
}

bool CausalCone::inFuture(NodeId node, EventId id) const
{
    const auto known = m_futureFrom.find(node);
    return known != m_futureFrom.end() && id.value >= known->second;
}

} // namespace lightcone::render

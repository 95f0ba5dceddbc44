#include "engine/render/timeline/steps_parts.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/logged.h"
#include "engine/trace/request_index.h"

#include <algorithm>

namespace lightcone::render {

using trace::Kind;

bool BackgroundTraffic::isUnderLoad(EventId id) const
{
    constexpr std::size_t many = 12; // requests per second
    const auto& requests = m_frame.index.loadRequests();
    const auto count = TimelineIndex::indexRangeOf(requests, {}, id).second;
    // An imported log never counts as under load, because each of its lines should be shown.
    return count >= many && !trace::capabilitiesOf(m_frame.trace.about()).readsLines
        && m_frame.trace[id].at - m_frame.trace[EventId(requests[count - many])].at
        < std::chrono::seconds(1);
}

bool BackgroundTraffic::isCommon(EventId id) const
{
    constexpr std::uint64_t shortly = 600; // events
    constexpr int many = 7;
    const auto& event = m_frame.trace[id];
    auto step = event.cause;
    int steps = 0;
    for (auto number = id.value - 1; number > 0 && number + shortly > id.value && steps < many;
         --number) {
        const auto& other = m_frame.trace[EventId(number)];
        if (other.kind == event.kind && other.tag == event.tag && other.detail == event.detail
            && other.cause != step && (event.kind != Kind::Note || other.node == event.node)) {
            step = other.cause;
            ++steps;
        }
    }
    return steps == many;
}

bool BackgroundTraffic::isForSampledRequest(EventId id) const
{
    constexpr std::size_t oneIn = 8;
    constexpr int maxAsked = 6;
    const auto& requests = m_frame.index.loadRequests();
    auto place = TimelineIndex::indexRangeOf(requests, {}, id).second / oneIn * oneIn;
    for (int asked = 0; place > 0 && asked < maxAsked; place -= oneIn, ++asked) {
        const EventId request(requests[place - 1]);
        const auto reply = m_frame.index.replyOf(request);
        if ((!reply || reply >= id)
            && trace::belongsToRequest(m_frame.trace, id, m_frame.trace[request].request)) {
            return true;
        }
    }
    return false;
}

bool BackgroundTraffic::isForUsersRequest(EventId id) const
{
    constexpr std::size_t maxAsked = 64;
    const auto& trace = m_frame.trace;
    const auto& requests = m_frame.index.usersRequests();
    const auto count = TimelineIndex::indexRangeOf(requests, {}, id).second;
    for (auto place = count; place > 0 && place + maxAsked > count; --place) {
        const EventId request(requests[place - 1]);
        const auto reply = m_frame.index.replyOf(request);
        // A round's slower replies arrive after the response.
        if ((!reply || trace[id].at - trace[reply].at < std::chrono::seconds(1))
            && trace::belongsToRequest(trace, id, trace[request].request)) {
            return true;
        }
    }
    return false;
}

bool BackgroundTraffic::contains(EventId id) const
{
    const auto& event = m_frame.trace[id];
    const auto* matches = m_frame.options.matches;
    if (!isUnderLoad(id) || (matches != nullptr && m_frame.matchesFilter(id))
        || std::ranges::contains(m_frame.options.highlight.messages, id)) {
        return false;
    }
    if (event.kind == Kind::Note) {
        return (isClient(event.node) || isCommon(id)) && !isForUsersRequest(id);
    }
    if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
        const auto sent = event.cause ? m_frame.trace[event.cause].kind : Kind::Gap;
        return sent == Kind::Send && contains(event.cause);
    }
    if (event.kind == Kind::Timer) {
        const auto effects = m_frame.index.index().effectsOf(id);
        return std::ranges::any_of(effects, [&](EventId each) {
            return each <= m_frame.lastKnown && m_frame.trace[each].kind == Kind::Send
                && contains(each);
        });
    }
    if (event.kind != Kind::Send && event.kind != Kind::Request && event.kind != Kind::Reply) {
        return false;
    }
    const auto [known, isNew] = m_known.try_emplace(id, false);
    if (isNew) {
        const bool ofClient = isClient(event.node) && event.kind != Kind::Reply;
        known->second =
            (ofClient || isCommon(id)) && !isForSampledRequest(id) && !isForUsersRequest(id);
    }
    return known->second;
}

} // namespace lightcone::render

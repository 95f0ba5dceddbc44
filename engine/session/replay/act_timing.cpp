#include "engine/session/replay/act_timing.h"

#include <algorithm>
#include <chrono>

namespace lightcone::session {
namespace {

bool isNarrationEvent(const trace::Event& event)
{
    return event.kind == trace::Kind::Say || event.kind == trace::Kind::Ask
        || event.kind == trace::Kind::Expect;
}

bool isActOrItsEffect(const trace::Trace& trace, const trace::Event& event)
{
    return event.kind == trace::Kind::Act
        || (event.cause && trace[event.cause].kind == trace::Kind::Act);
}

bool delaysLine(const trace::Trace& trace, const trace::Event& event, LineTimePolicy policy)
{
    switch (policy) {
    case LineTimePolicy::NextMicrosecond:
        return event.at != Instant{} && trace::isStep(event) && !isActOrItsEffect(trace, event);
    case LineTimePolicy::OneNanosecond:
        return event.kind == trace::Kind::Deliver || event.kind == trace::Kind::Timer;
    case LineTimePolicy::GrowingNanoseconds:
        break;
    }
    return !isNarrationEvent(event);
}

} // namespace

std::uint64_t positionInInstant(const trace::Trace& trace, EventId last, Instant at,
                                PositionPolicy policy)
{
    std::uint64_t count = 0;
    for (auto id = last; id && trace[id].at == at; --id.value) {
        const bool isIgnored = isNarrationEvent(trace[id])
            || (policy == PositionPolicy::WithoutActs && isActOrItsEffect(trace, trace[id]));
        count += isIgnored ? 0 : 1;
    }
    return count;
}

Instant LineClock::timeAfter(const trace::Trace& trace, EventId last, Instant at, EventId ignored)
{
    bool isDelayed = false;
    for (auto id = last; !isDelayed && id > ignored && trace[id].at == at; --id.value) {
        isDelayed = delaysLine(trace, trace[id], m_policy);
    }
    switch (m_policy) {
    case LineTimePolicy::NextMicrosecond:
        return isDelayed ? Instant(std::chrono::ceil<std::chrono::microseconds>(at + Duration(1)))
                         : at;
    case LineTimePolicy::OneNanosecond:
        return isDelayed ? at + Duration(1) : at;
    case LineTimePolicy::GrowingNanoseconds:
        break;
    }
    m_previous = std::max(m_previous, isDelayed ? at + ++m_delay : at);
    return m_previous;
}

Instant timeOfManualAct(const trace::Trace& trace, const scenario::parser::LineTiming& when)
{
    const auto from = when.event ? trace[when.event].at : Instant{};
    const auto at = from + std::clamp(when.time, Duration::zero(), Instant::max() - from);
    return LineClock(LineTimePolicy::NextMicrosecond).timeAfter(trace, when.event, at);
}

} // namespace lightcone::session

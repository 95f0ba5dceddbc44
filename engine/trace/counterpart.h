#pragma once

#include "engine/trace/time_of_day.h"
#include "engine/trace/trace.h"

#include <algorithm>

/// When input arrives late, a live run is rebuilt as a new trace, in which events have different
/// numbers. These functions map from the old trace (`before`) to the new trace (`after`).
namespace lightcone::trace {

/// Returns the offset to add to an instant of `before` to get the same time of day in `after`.
inline Duration shiftBetween(const Trace& before, const Trace& after)
{
    const auto then = startTimeOf(before);
    const auto now = startTimeOf(after);
    return then && now ? Duration(*then - *now) : Duration::zero();
}

/// Returns the event of `after` that corresponds to event `id` of `before`: the nearest equal event
/// within minClockError, or else the last event up to the same time.
inline EventId counterpartOf(const Trace& before, EventId id, const Trace& after)
{
    if (!id || after.size() == 0) {
        return {};
    }
    const auto& event = before[id];
    const auto isEqual = [&](const Event& other) {
        return other.kind == event.kind && other.node == event.node && other.peer == event.peer
            && other.tag == event.tag && other.request == event.request
            && (other.payload && event.payload
                    ? other.payload->describe() == event.payload->describe()
                    : other.payload == event.payload);
    };
    const auto at = event.at + shiftBetween(before, after);
    auto twins = 0; // equal events that precede `id` at the same instant
    for (EventId each(id.value - 1); each && before[each].at == event.at; --each.value) {
        twins += isEqual(before[each]) ? 1 : 0;
    }
    auto found = std::max(eventAt(after, at), EventId(1));
    auto nearest = Duration::max();
    forEach(after, EventId(eventAt(after, at - minClockError).value + 1),
            eventAt(after, at + minClockError), [&](EventId each, const Event& other) {
                const auto distance = std::chrono::abs(other.at - at);
                if (distance <= nearest && isEqual(other) && (distance < nearest || twins-- > 0)) {
                    nearest = distance;
                    found = each;
                }
            });
    return found;
}

/// Replaces the annotations of `after` with those of `before`. If several annotations map to the
/// same events, their texts are joined.
inline void carryAnnotations(const Trace& before, const Trace& after)
{
    for (const auto& each : after.annotations().upTo(EventId(after.size()))) {
        after.annotations().remove(each.event, each.to);
    }
    auto all = before.annotations().upTo(EventId(before.size()));
    for (auto each = all.begin(); each != all.end(); ++each) {
        each->event = counterpartOf(before, each->event, after);
        each->to = counterpartOf(before, each->to, after);
        const auto met = std::find_if(all.begin(), each, [&](const Annotation& other) {
            return other.event == each->event && other.to == each->to;
        });
        if (met != each) {
            met->text += " / " + each->text;
        }
        after.annotations().put(*met);
    }
}

} // namespace lightcone::trace

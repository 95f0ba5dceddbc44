#include "views/panels/timeline/canvas/event_lookup.h"

#include <algorithm>

namespace lightcone::panels::timeline {

EventId lastEventAtOrBefore(const common::run::RunView& run, Instant instant)
{
    std::uint64_t low = 1;
    auto high = run.eventCount() + 1;
    while (low < high) {
        const auto middle = low + (high - low) / 2;
        if ((*run.trace())[EventId(middle)].at <= instant) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return EventId(low - 1);
}

EventId firstEventAtOrAfter(const common::run::RunView& run, Instant instant)
{
    return EventId(lastEventAtOrBefore(run, instant - Duration(1)).value + 1);
}

EventId lastEventAtX(const common::run::RunView& run, const render::TimeScale& scale, double x)
{
    const auto last = lastEventAtOrBefore(run, scale.at(x));
    if (!scale.steps) {
        return last;
    }
    // On the step axis, the events of one instant have different positions.
    const auto& knots = scale.steps->positions;
    const auto next = std::ranges::upper_bound(knots, x, {}, &render::StepAxis::EventPosition::x);
    const auto end = next != knots.end() ? next->event : knots.back().event;
    return std::min(last, EventId(end.value - 1));
}

std::uint64_t countEvents(const common::run::RunView& run, Instant first, Instant last)
{
    return run.isOpen() && first <= last
        ? lastEventAtOrBefore(run, last).value - lastEventAtOrBefore(run, first - Duration(1)).value
        : 0;
}

} // namespace lightcone::panels::timeline

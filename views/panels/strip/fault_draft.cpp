#include "views/panels/strip/fault_draft.h"

#include <algorithm>

namespace lightcone::panels::strip {

namespace {

/// Rounds a length to milliseconds, or to four significant digits if that is more precise. A typed
/// length stays unchanged, and the length of a fault that was made with two clicks becomes
/// readable.
Duration roundedLength(Duration length)
{
    Duration unit(1);
    while (unit < std::chrono::milliseconds(1) && length / unit >= 10'000) {
        unit *= 10;
    }
    return snapped(Instant(length), unit).time_since_epoch();
}

} // namespace

DragHandle dragHandleAt(const render::Rect& bar, double x)
{
    const double inside = std::clamp((bar.width - 12) / 2, 0.0, 8.0);
    return x < bar.x + inside            ? DragHandle::Start
        : x > bar.x + bar.width - inside ? DragHandle::End
                                         : DragHandle::Whole;
}

DragHandle dragHandleAt(const render::StripBar& bar, double x)
{
    if (bar.to == bar.from || bar.segments.empty()) {
        return DragHandle::Whole;
    }
    const auto distance = [x](const render::Rect& each) {
        return std::max(each.x - x, x - each.x - each.width);
    };
    const auto nearest = std::ranges::min(bar.segments, {}, distance);
    return distance(nearest) <= handleReach ? dragHandleAt(nearest, x) : DragHandle::Whole;
}

Qt::CursorShape cursorOf(DragHandle grip)
{
    return grip == DragHandle::Whole ? Qt::OpenHandCursor : Qt::SizeHorCursor;
}

Instant snapped(Instant at, Duration step)
{
    return Instant(std::max(at.time_since_epoch() + step / 2, Duration::zero()) / step * step);
}

session::FaultValues valuesOf(const render::StripBar& bar)
{
    return {bar.act, bar.closesConnections, bar.from, bar.to, bar.repetition};
}

faults::actions::Act nodeFaultOf(faults::actions::Verb verb, const trace::RunInfo& about,
                                 NodeId node)
{
    return faults::actions::NodeAction{verb, {{about.nameOf(node)}}};
}

FaultDraft FaultDraft::moved(DragHandle grip, Duration by, Duration step, Instant now) const
{
    auto draft = *this;
    if (std::chrono::abs(by) < step / 2) {
        return draft;
    }
    const bool endsLater = to > now;
    if (grip == DragHandle::End) {
        const auto end = snapped(std::max(to.value_or(now) + by, from + step), step);
        draft.to = end < now || endsLater || repetition ? std::optional(end) : std::nullopt;
    } else {
        const bool keepsLength = grip == DragHandle::Whole && to;
        const auto limit = endsLater || !to ? now : keepsLength ? now - (*to - from) : *to;
        draft.from = snapped(std::min(from + by, limit - step), step);
        if (keepsLength) {
            draft.to = draft.from + roundedLength(*to - from);
        }
    }
    // An occurrence must end before the next one starts.
    if (repetition && to && draft.to && *draft.to - draft.from >= repetition->period) {
        const auto longest = std::max(repetition->period - step, *to - from);
        if (grip == DragHandle::Start) {
            draft.from = *to - longest;
        } else {
            draft.to = draft.from + longest;
        }
    }
    return draft;
}

faults::actions::Verb newFaultVerb(Qt::KeyboardModifiers modifiers)
{
    return modifiers.testFlag(Qt::ShiftModifier)  ? faults::actions::Verb::Pause
        : modifiers.testFlag(Qt::ControlModifier) ? faults::actions::Verb::Isolate
                                                  : faults::actions::Verb::Crash;
}

} // namespace lightcone::panels::strip

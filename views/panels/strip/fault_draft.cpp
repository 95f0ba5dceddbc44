#include "views/panels/strip/fault_draft.h"

#include <algorithm>

namespace lightcone::panels::strip {

DragHandle dragHandleAt(const render::Rect& bar, double x)
{
    const double inside = std::clamp((bar.width - 12) / 2, 0.0, 8.0);
    return x < bar.x + inside            ? DragHandle::Start
        : x > bar.x + bar.width - inside ? DragHandle::End
                                         : DragHandle::Whole;
}

Qt::CursorShape cursorOf(DragHandle grip)
{
    return grip == DragHandle::Whole ? Qt::OpenHandCursor : Qt::SizeHorCursor;
}

Instant snapped(Instant at, Duration step)
{
    return Instant(std::max(at.time_since_epoch() + step / 2, Duration::zero()) / step * step);
}

FaultDraft FaultDraft::moved(DragHandle grip, Duration by, Duration step, Instant now) const
{
    auto draft = *this;
    if (std::chrono::abs(by) < step / 2) {
        return draft;
    }
    if (grip == DragHandle::End) {
        const auto end = snapped(std::max(to.value_or(now) + by, from + step), step);
        draft.to = end < now ? std::optional(end) : std::nullopt;
        return draft;
    }
    const bool keepsLength = grip == DragHandle::Whole && to;
    const auto limit = keepsLength ? now - (*to - from) : to.value_or(now);
    draft.from = snapped(std::min(from + by, limit - step), step);
    if (keepsLength) {
        draft.to = draft.from + (*to - from);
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

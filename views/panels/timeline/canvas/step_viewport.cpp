#include "views/panels/timeline/canvas/step_viewport.h"

#include <algorithm>
#include <utility>

namespace lightcone::panels::timeline {

StepViewport::StepViewport(const common::run::RunView& run, const Viewport& viewport)
    : m_run(run)
    , m_viewport(viewport)
{
}

render::StepAxisView StepViewport::view() const
{
    auto result = *m_view;
    result.spacingFactor = m_zoom;
    return result;
}

void StepViewport::reset()
{
    *m_view = {};
}

void StepViewport::anchorAt(EventId event, double share)
{
    m_view->anchor = std::max(event, EventId(1));
    m_view->x = m_viewport.xAt(share);
}

void StepViewport::anchorAtKnot(double x)
{
    const auto& knot = m_viewport.scale().steps->positionAt(x);
    m_view->anchor = knot.event;
    m_view->x = knot.x;
}

void StepViewport::followEnd()
{
    m_view->anchor = {};
}

void StepViewport::stopFollowingEnd()
{
    const auto& axis = m_viewport.scale().steps;
    if (!m_view->anchor && axis) {
        // The last position on the axis may be the current time, which is not an event.
        anchorAtKnot(std::min(m_viewport.xAt(0.5), axis->positions.back().x - 1));
    }
}

void StepViewport::recentreAnchor()
{
    if (std::exchange(m_view->anchor, {})) {
        stopFollowingEnd();
    }
}

void StepViewport::pan(double pixels)
{
    stopFollowingEnd();
    m_view->x -= pixels;
}

void StepViewport::zoom(double x, double factor)
{
    if (m_viewport.scale().steps) {
        anchorAtKnot(x);
    }
    m_zoom = std::clamp(m_zoom / factor, 1.0, 4.0);
}

void StepViewport::endAt(EventId event, Instant now)
{
    m_view->last = event;
    m_view->now = now;
}

void StepViewport::showLaterEvents()
{
    m_view->last = trace::newestEvent;
}

void StepViewport::unfold(EventId first, EventId last)
{
    m_view->anchor = first;
    m_view->x = m_viewport.scale().x(first, m_run.timeOf(first));
    m_view->unfolded.emplace_back(first, last);
}

} // namespace lightcone::panels::timeline

#pragma once

#include "engine/render/timeline/steps.h"
#include "views/common/run/trace_scoped.h"
#include "views/panels/timeline/canvas/slide_animation.h"
#include "views/panels/timeline/canvas/viewport.h"

namespace lightcone::panels::timeline {

/// The visible part of the step axis. Positions on that axis are known only after rendering, so
/// this class keeps an anchor: an event and the x at which the next picture shall draw it. Without
/// an anchor, the end of the run is at the right edge.
class StepViewport
{
public:
    StepViewport(const common::run::RunView& run, const Viewport& viewport);

    /// Returns what the next picture shall show.
    [[nodiscard]] render::StepAxisView view() const;

    /// The animation from one picture of steps to the next.
    [[nodiscard]] SlideAnimation& slideAnimation() { return m_slideAnimation; }
    [[nodiscard]] const SlideAnimation& slideAnimation() const { return m_slideAnimation; }

    /// Forgets the anchor, the last event and the unfolded intervals. The zoom stays.
    void reset();

    void anchorAt(EventId event, double share);
    void followEnd();

    /// Stops following the end, so that the visible events stay where they are.
    void stopFollowingEnd();

    /// Replaces an existing anchor by an event in the middle of the newest picture.
    void recentreAnchor();

    void pan(double pixels);

    /// Makes the arrows longer for a factor below 1, and shorter down to their normal length.
    void zoom(double x, double factor);
    [[nodiscard]] bool isZoomedIn() const { return m_zoom > 1; }
    void resetZoom() { m_zoom = 1; }

    /// Returns the last event that is shown. A lesson sets it to hide the events that it has not
    /// reached.
    [[nodiscard]] EventId lastEvent() const { return m_view->last; }
    void endAt(EventId event, Instant now);
    void showLaterEvents();

    /// Shows the routine messages between two events. The first event keeps its position.
    void unfold(EventId first, EventId last);

private:
    void anchorAtKnot(double x);

    const common::run::RunView& m_run;
    const Viewport& m_viewport;
    common::run::TraceScoped<render::StepAxisView> m_view{m_run};
    double m_zoom = 1; ///< multiplies the length of the arrows
    SlideAnimation m_slideAnimation;
};

} // namespace lightcone::panels::timeline

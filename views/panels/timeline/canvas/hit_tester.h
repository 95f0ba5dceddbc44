#pragma once

#include "views/panels/timeline/canvas/mode_selector.h"
#include "views/panels/timeline/canvas/picture_store.h"

#include <QPointF>

namespace lightcone::panels::timeline {

/// Finds what the diagram shows at a point of the widget.
class HitTester
{
public:
    HitTester(const common::run::RunView& run, const Viewport& viewport,
              const SlideAnimation& glide, const ModeSelector& mode, const PictureStore& pictures);

    /// Returns the element at the point. The result is empty while the picture does not match the
    /// viewport.
    [[nodiscard]] render::HitTarget subjectAt(QPointF at) const;

    /// Returns the event under the point, or EventId{}. For a message, returns the nearer end.
    [[nodiscard]] EventId eventAt(QPointF at) const;

private:
    const common::run::RunView& m_run;
    const Viewport& m_viewport;
    const SlideAnimation& m_glide;
    const ModeSelector& m_mode;
    const PictureStore& m_pictures;
};

} // namespace lightcone::panels::timeline

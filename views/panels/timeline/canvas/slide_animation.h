#pragma once

#include "views/panels/timeline/timeline_renderer.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

class QPainter;

namespace lightcone::panels::timeline {

/// Animates the timeline from one step to the next. If steps arrive too fast for the eye to follow,
/// it shows still frames at a limited rate.
class SlideAnimation final : public QObject
{
    Q_OBJECT

public:
    SlideAnimation();

    /// Starts to slide from the position of the previous picture to the new picture, which must
    /// have a step axis.
    void start(const RenderedTimelinePtr& from, const RenderedTimeline& to);
    void setFrameInterval(int milliseconds) { m_frameInterval = milliseconds; }
    void stop();

    /// Returns how far the newest picture is still to the right of its final position.
    [[nodiscard]] double offset() const { return m_offset; }

    /// Whether the next picture should wait.
    [[nodiscard]] bool isCoolingDown() const { return m_cooldownTimer.isActive(); }

    void paint(QPainter& painter, const RenderedTimeline& newest) const;

signals:
    void moved();
    void cooldownFinished();

private:
    void fillEdge(const RenderedTimelinePtr& from, const render::TimeScale& newest);
    void tick();

    double m_offset = 0;
    RenderedTimelinePtr m_behind; ///< fills the edge that the newest picture does not cover yet
    RenderedTimelinePtr m_spare; ///< replaces m_behind as soon as it can fill the edge
    double m_behindOffset = 0; ///< m_behind's offset from the newest picture
    double m_recentDistance = 0; ///< roughly the pixels scrolled in the last second
    QElapsedTimer m_sincePicture;
    QElapsedTimer m_sinceTick;
    int m_frameInterval = 16;
    QTimer m_ticks;
    QTimer m_cooldownTimer;
};

} // namespace lightcone::panels::timeline

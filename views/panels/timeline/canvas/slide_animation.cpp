#include "views/panels/timeline/canvas/slide_animation.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

namespace lightcone::panels::timeline {

namespace {

/// Returns how far an event that both pictures show has moved, in pixels. Returns nullopt if no
/// common event is found.
std::optional<double> shiftBetween(const render::TimeScale& from, const render::TimeScale& to)
{
    const auto& knots = from.steps->positions;
    // The newest events may still be rearranged, so try an event in the middle first.
    for (const double share : {0.5, 0.7, 0.3, 0.9, 0.1}) {
        const auto& knot = from.steps->positionAt(
            std::min(from.gutter + share * from.plotWidth(), knots.back().x - 1));
        if (to.steps->hasOwnPosition(knot.event)) {
            return to.x(knot.event, knot.at) - knot.x;
        }
    }
    return std::nullopt;
}

/// Returns how far an earlier picture extends beyond the left or right edge of the newest picture,
/// or 0 if it does not touch that edge. The two layouts differ, so the pictures are aligned at the
/// event nearest to the edge.
double reachBeyond(const render::TimeScale& newest, bool left, const RenderedTimelinePtr& earlier)
{
    if (!earlier) {
        return 0;
    }
    const auto& knots = newest.steps->positions;
    const auto first =
        std::ranges::lower_bound(knots, newest.gutter, {}, &render::StepAxis::EventPosition::x);
    const auto& seam =
        left && first != knots.end() ? *first : newest.steps->positionAt(newest.width);
    const double away = earlier->scale.x(seam.event, seam.at) - seam.x;
    const double reach = left ? away : -away;
    return reach > 0 && reach < newest.plotWidth() ? reach : 0;
}

} // namespace

SlideAnimation::SlideAnimation()
{
    m_sincePicture.start();
    m_cooldownTimer.setSingleShot(true);
    m_cooldownTimer.setInterval(600);
    connect(&m_ticks, &QTimer::timeout, this, &SlideAnimation::tick);
    connect(&m_cooldownTimer, &QTimer::timeout, this, &SlideAnimation::cooldownFinished);
}

void SlideAnimation::start(const RenderedTimelinePtr& from, const RenderedTimeline& to)
{
    if (!to.glides || !from || !from->scale.steps || from->version != to.version
        || from->scale.width != to.scale.width || from->scale.gutter != to.scale.gutter
        || from->scale.height != to.scale.height || from->lanes != to.lanes) {
        stop();
        return;
    }
    const double width = to.scale.plotWidth();
    const auto common = shiftBetween(from->scale, to.scale);
    const double shift = common.value_or(width);
    m_recentDistance =
        m_recentDistance * std::exp(static_cast<double>(m_sincePicture.restart()) / -1000)
        + std::min(width, std::abs(shift));
    const bool rushes = m_recentDistance > 1.5 * width && to.events > from->events;
    if (rushes || !common || std::abs(m_offset - shift) >= width) {
        stop();
        if (rushes) {
            m_cooldownTimer.start();
        }
        return;
    }
    m_offset -= shift;
    fillEdge(from, to.scale);
    if (std::abs(m_offset) < 0.01) {
        stop();
    } else if (!m_ticks.isActive()) {
        m_sinceTick.start();
        m_ticks.start(m_frameInterval);
    }
}

/// Chooses the earlier picture that fills the gap at the edge while the newest picture slides in.
/// Limits the slide offset to the width that this picture can fill.
void SlideAnimation::fillEdge(const RenderedTimelinePtr& from, const render::TimeScale& newest)
{
    const bool left = m_offset > 0;
    const auto reachOf = [&](const auto& earlier) { return reachBeyond(newest, left, earlier); };
    const double needed = std::abs(m_offset);
    // Also replace a picture that extends too far, because its far end shows messages that were
    // still in flight.
    if (const double kept = reachOf(m_behind); kept < needed || kept > newest.plotWidth() / 2) {
        if (reachOf(m_spare) == 0) {
            m_spare = from;
        }
        if (reachOf(m_spare) >= std::min(needed, kept)) {
            m_behind = std::exchange(m_spare, nullptr);
        }
    }
    const double reach = reachOf(m_behind);
    m_behindOffset = left ? -reach : reach;
    m_offset = std::clamp(m_offset, -reach, reach);
}

void SlideAnimation::stop()
{
    m_offset = 0;
    m_behind.reset();
    m_spare.reset();
    m_ticks.stop();
}

void SlideAnimation::tick()
{
    m_offset *= std::exp(static_cast<double>(m_sinceTick.restart()) / -110);
    if (std::abs(m_offset) < 0.5) {
        stop();
    }
    emit moved();
}

void SlideAnimation::paint(QPainter& painter, const RenderedTimeline& newest) const
{
    painter.drawImage(QPointF(), newest.image);
    if (m_offset == 0) {
        return;
    }
    const auto& scale = newest.scale;
    const QRectF plot(scale.gutter, 0, scale.plotWidth(), scale.height);
    const auto paintPlot = [&](const QImage& image, double offset) {
        painter.setClipRect(plot.intersected(plot.translated(std::round(offset), 0)));
        painter.drawImage(QPointF(std::round(offset), 0), image);
    };
    painter.save();
    paintPlot(m_behind->image, m_offset + m_behindOffset);
    paintPlot(newest.image, m_offset);
    painter.restore();
}

} // namespace lightcone::panels::timeline

// How the topology view turns a state and an instant into pixels. A new state rebuilds the picture,
// whose background is kept as an image. A new instant only redraws the timers and the messages.

#include "engine/render/causes/perspective.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/common/theme/damage.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/drawn_flights.h"
#include "views/panels/topology/topology.h"

#include <QPaintEngine>
#include <QPaintEvent>
#include <QPainter>

#include <algorithm>

namespace lightcone::panels::topology {

bool Topology::isPictureCurrent(const render::TopologyOptions& requested) const
{
    const auto& shown = m_shownOptions;
    const auto replayedEvent = [](const render::TopologyOptions& options) {
        return options.replay.transform([](const auto& replay) { return replay.event; });
    };
    // Manual stepping spreads the messages for one instant.
    return m_shown->picture && m_shown->state == m_board->shownState()
        && (requested.now == shown.now || !m_run.stepper().isActive())
        && requested.width == shown.width && requested.height == shown.height
        && requested.selected == shown.selected && requested.hovered == shown.hovered
        && requested.highlight == shown.highlight && requested.coveredFields == shown.coveredFields
        && requested.silentNodes == shown.silentNodes && requested.scale == shown.scale
        && requested.zoom == shown.zoom && replayedEvent(requested) == replayedEvent(shown)
        && requested.lostMessageLifetime == shown.lostMessageLifetime
        && requested.vocabulary.phrases == shown.vocabulary.phrases
        && requested.vocabulary.staging == shown.vocabulary.staging
        && requested.gauges == shown.gauges && requested.positions == shown.positions
        && requested.perspective == shown.perspective && requested.choices == shown.choices
        && requested.labelsMessages == shown.labelsMessages
        && requested.trafficSpan == shown.trafficSpan
        && requested.startableNodes == shown.startableNodes
        && requested.toolbarHeight == shown.toolbarHeight && requested.hint == shown.hint;
}

void Topology::rebuildPicture(const render::TopologyOptions& requested)
{
    ShownPicture next{m_board->shownState(), nullptr, m_run.trace(), m_board->shownTrace()};
    next.drawnState =
        m_board->showsPreview() ? next.state : withDrawnFlights(next.state, m_run, requested.now);
    next.picture = std::make_shared<render::TopologyPicture>(
        next.run->about(), *next.drawnState, next.trace.get(), requested, *m_measure);
    const auto& background = next.picture->background();
    // The placeholder is not part of the picture, so it needs a full repaint.
    update((m_shown->picture
                ? common::theme::damageBetween(m_shown->picture->background(), background)
                : rect())
           - m_board->geometry());
    *m_layout = next.picture->layout();
    *m_drawing = background;
    *m_shown = std::move(next);
    m_isImageStale = true;
}

void Topology::showPicture(const render::TopologyOptions& requested)
{
    constexpr int runInterval = common::run::RunView::playingInterval;
    const bool isCurrent = isPictureCurrent(requested);
    if (isCurrent && requested.now == m_shownOptions.now
        && requested.replay == m_shownOptions.replay) {
        return;
    }
    if (!isCurrent) {
        rebuildPicture(requested);
    }
    const auto before = std::exchange(m_shownOptions, requested).now;
    if (requested.now == before && m_halfFrame.isActive()) {
        return drawForegroundAt(m_drawnAt);
    }
    // The other views follow a playing run at half the screen's rate. Messages in slow motion get
    // the frames in between: they go half the way now, and the rest half a frame later.
    const bool isSlowMotion = m_speed > 0 && !showsTraffic() && !m_theme.reducedMotion()
        && m_run.frameInterval() <= runInterval && isVisible();
    if (isSlowMotion && requested.now > before && !requested.replay
        && !m_shown->drawnState->flights.empty()) {
        drawForegroundAt(before + (requested.now - before) / 2);
        m_halfFrame.start(runInterval / 2);
    } else {
        m_halfFrame.stop();
        drawForegroundAt(requested.now);
    }
}

void Topology::drawForegroundAt(Instant now)
{
    if (!m_shown->picture) {
        return;
    }
    m_drawnAt = now;
    const auto& replay = m_shownOptions.replay;
    const auto before = std::exchange(
        m_foreground, m_shown->picture->foregroundAt(now, replay ? replay->now : now));
    auto& items = m_drawing->items;
    items.resize(m_shown->picture->background().items.size());
    items.insert(items.end(), m_foreground.items.begin(), m_foreground.items.end());
    update(common::theme::damageBetween(before, m_foreground) - m_board->geometry());
}

render::Drawing Topology::figure() const
{
    if (!m_shown->picture) {
        return {};
    }
    auto options = m_shownOptions;
    options.height -= std::exchange(options.toolbarHeight, 0);
    options.labelsMessages = true;
    options.trafficSpan = {};
    options.startableNodes.clear();
    options.hint.clear();
    return render::drawTopology(m_shown->run->about(), *m_shown->drawnState, m_shown->trace.get(),
                                options, *m_measure);
}

void Topology::paintEvent(QPaintEvent* event)
{
    QPainter painter(this);
    const auto ground = m_theme.colorOf(render::ColorRole::Background);
    if (!m_shown->picture) {
        painter.fillRect(rect(), ground);
        painter.setPen(m_theme.colorOf(render::ColorRole::Faint));
        painter.setFont(m_theme.font(render::Typeface::Ui, common::theme::FontSize::body));
        painter.drawText(rect(), Qt::AlignCenter,
                         !m_run.isOpen()               ? tr("Open a run from the library")
                             : m_run.eventCount() == 0 ? tr("Nothing has happened yet")
                                                       : tr("Loading…"));
        return;
    }
    const auto area = QRectF(0, 0, m_area.width, m_area.height).toRect();
    for (const auto& outside : event->region() - area) {
        painter.fillRect(outside, ground);
    }
    const auto& background = m_shown->picture->background();
    if (painter.paintEngine()->type() == QPaintEngine::Raster) {
        const double ratio = painter.deviceTransform().m11();
        if (std::exchange(m_isImageStale, false) || m_image.devicePixelRatio() != ratio) {
            m_painter->repaint(m_image, m_inImage, background, ratio);
            m_inImage = background;
        }
        painter.drawImage(QPoint(), m_image);
    } else {
        painter.fillRect(area, ground);
        m_painter->paint(painter, background);
    }
    m_painter->paint(painter, m_foreground, event->region());
    if (m_drag == DragMode::Line) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(
            QPen(m_theme.colorOf(render::ColorRole::Bad), 3, Qt::DashLine, Qt::RoundCap));
        painter.drawLine(m_pressed, m_lineEnd);
    }
    common::theme::paintFocusFrame(painter, *this, m_theme);
}

} // namespace lightcone::panels::topology

#include "views/panels/timeline/sequence_diagram_view.h"

#include "engine/explain/episodes/figure/figure.h"
#include "engine/render/drawing/fitting.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/selection.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/text.h"

#include <QHelpEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

namespace lightcone::panels::timeline {

using render::HitTarget;

SequenceDiagramView::SequenceDiagramView(const common::theme::Theme& theme,
                                         common::run::RunView& run, QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_theme(theme)
    , m_run(run)
    , m_measure(theme)
{
    setFrameShape(QFrame::NoFrame);
    viewport()->setMouseTracking(true);
    horizontalScrollBar()->setSingleStep(common::theme::Space::section);
    verticalScrollBar()->setSingleStep(common::theme::Space::section);
    connect(&theme, &common::theme::Theme::changed, this, &SequenceDiagramView::layOut);
    connect(&run, &common::run::RunView::selectionChanged, this,
            &SequenceDiagramView::readSelection);
    connect(&run, &common::run::RunView::requestPicked, this, [this] {
        horizontalScrollBar()->setValue(0);
        verticalScrollBar()->setValue(0);
    });
    connect(&run.cursor(), &common::theme::Cursor::changed, this,
            &SequenceDiagramView::followCursor);
    readSelection();
    run.selection().rebuildFigure(); // This window may replace a window that used another language.
}

void SequenceDiagramView::readSelection()
{
    const auto& selection = m_run.selection();
    *m_diagram = selection.isIsolated() ? selection.figure()->diagram : render::SequenceDiagram{};
    setAccessibleName(selection.episode() ? tr("Messages of the episode")
                                          : tr("Messages of the request"));
    layOut();
}

/// Lays out the diagram. Space for the scroll bars is always reserved, so that the layout does not
/// change when they appear.
void SequenceDiagramView::layOut()
{
    const int bar = verticalScrollBar()->sizeHint().width();
    const QSizeF room = size() - QSize(bar, bar);
    *m_drawing = m_diagram->lanes.empty()
        ? render::Drawing{}
        : render::drawSequenceDiagram(
              *m_diagram, {room.width(), room.height(), m_run.cursor().event()}, m_measure);
    horizontalScrollBar()->setRange(0, std::max(0, qRound(m_drawing->width - room.width())));
    horizontalScrollBar()->setPageStep(width());
    verticalScrollBar()->setRange(0, std::max(0, qRound(m_drawing->height - room.height())));
    verticalScrollBar()->setPageStep(height());
    viewport()->update();
}

void SequenceDiagramView::followCursor()
{
    if (m_diagram->lanes.empty()) {
        return;
    }
    layOut();
    for (const auto& item : m_drawing->items) {
        const auto* line = std::get_if<render::LineItem>(&item.shape);
        if (line != nullptr && item.hitTarget.kind == HitTarget::Kind::Cursor
            && (line->from.x < offset().x() || line->from.x > offset().x() + viewport()->width())) {
            horizontalScrollBar()->setValue(qRound(line->from.x) - width() / 2);
        }
    }
}

QPoint SequenceDiagramView::offset() const
{
    return {horizontalScrollBar()->value(), verticalScrollBar()->value()};
}

HitTarget SequenceDiagramView::subjectAt(QPoint at) const
{
    const QPointF place = at + offset();
    return m_drawing->hitTest({place.x(), place.y()});
}

void SequenceDiagramView::paintEvent(QPaintEvent*)
{
    auto shown = *m_drawing;
    // Keep the lane names visible while the diagram is scrolled horizontally.
    for (const auto& item : m_drawing->items) {
        const auto* name = std::get_if<render::TextItem>(&item.shape);
        if (name != nullptr && item.hitTarget.kind == HitTarget::Kind::Lane && offset().x() > 0) {
            auto moved = *name;
            moved.at.x += offset().x();
            shown.add(render::RectItem{
                textBounds(m_measure, moved).grown(4), 0, {render::ColorRole::Background}});
            shown.add(moved);
        }
    }
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), m_theme.colorOf(render::ColorRole::Background));
    painter.translate(-offset());
    common::theme::Painter(m_theme).paint(painter, shown);
}

void SequenceDiagramView::resizeEvent(QResizeEvent*)
{
    layOut();
}

void SequenceDiagramView::mouseMoveEvent(QMouseEvent* event)
{
    const auto subject = subjectAt(event->pos());
    viewport()->setCursor(subject.event || subject.node ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void SequenceDiagramView::mousePressEvent(QMouseEvent* event)
{
    const auto subject = event->button() == Qt::LeftButton ? subjectAt(event->pos()) : HitTarget{};
    auto& cursor = m_run.cursor();
    if (subject.node) {
        cursor.setNode(subject.node);
    }
    if (m_run.hasEvent(subject.event)) {
        cursor.setEvent(subject.event, m_run.timeOf(subject.event));
        if ((*m_run.trace())[subject.event].kind == trace::Kind::Send) {
            cursor.setMessage(subject.event);
        }
    }
}

void SequenceDiagramView::keyPressEvent(QKeyEvent* event)
{
    auto& selection = m_run.selection();
    const int key = selection.isIsolated() ? event->key() : 0;
    const auto to = key == Qt::Key_Left || key == Qt::Key_Right
        ? selection.stepTarget(key == Qt::Key_Right)
        : key == Qt::Key_Home ? selection.stops().front()
        : key == Qt::Key_End  ? selection.stops().back()
                              : EventId{};
    if (to) {
        selection.selectStep(to);
    } else {
        QAbstractScrollArea::keyPressEvent(event);
    }
}

bool SequenceDiagramView::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QAbstractScrollArea::viewportEvent(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto id = subjectAt(help->pos()).event;
    QToolTip::showText(help->globalPos(),
                       m_run.hasEvent(id) ? plainTooltip(common::run::EventFormatter::sentence(
                                                *m_run.trace(), id, true))
                                          : QString(),
                       this);
    return true;
}

} // namespace lightcone::panels::timeline

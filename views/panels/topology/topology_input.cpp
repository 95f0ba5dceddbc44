// Mouse, gesture and keyboard handling of the topology view.

#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"

#include <QGestureEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QPinchGesture>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace lightcone::panels::topology {

using render::HitTarget;

namespace {

constexpr double zoomStep = 1.25; ///< the zoom factor per key press or wheel notch

QPointF toQt(render::Point point)
{
    return {point.x, point.y};
}

} // namespace

void Topology::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::MiddleButton && m_zoom.factor > 1) {
        m_drag = DragMode::Picture;
        m_pressed = event->position();
        setCursor(Qt::ClosedHandCursor);
        return;
    }
    if (event->button() != Qt::LeftButton || m_drawing->items.empty()) {
        return;
    }
    m_pressed = event->position();
    m_modifiers = event->modifiers();
    const auto subject = *m_pressedSubject = subjectAt(m_pressed);
    m_pressedElement = subject.kind != HitTarget::Kind::None || tool() != FaultTool::None;
    if (isOnDivider(m_pressed)) {
        m_drag = DragMode::Divider;
    } else if (const auto choice = choiceOf(subject)) {
        m_run.stepper().click(*choice, common::run::ManualStepper::clickOf(*event));
    } else if (subject.kind == HitTarget::Kind::Node && tool() == FaultTool::None) {
        m_drag = DragMode::OnCard;
        m_dragged = subject.node;
        if (const auto* rect = m_layout->find(subject.node)) {
            m_grip = m_pressed - toQt(rect->centre());
        }
    } else {
        m_drag = DragMode::OnBackground;
    }
}

void Topology::mouseMoveEvent(QMouseEvent* event)
{
    const auto at = event->position();
    if (m_drag == DragMode::Picture) {
        const auto by = at - std::exchange(m_pressed, at);
        setZoom(m_zoom.moved({by.x(), by.y()}, m_area.width, m_area.height));
        return;
    }
    if (m_drag == DragMode::Divider) {
        return setNodesShare(std::max(1.0, at.x() + common::theme::Space::tight) / width());
    }
    const bool far = (at - m_pressed).manhattanLength() > 6;
    if (m_drag == DragMode::OnCard && far) {
        m_drag = DragMode::Card;
        setCursor(Qt::ClosedHandCursor);
    } else if (m_drag == DragMode::OnBackground && far && offersFaults()
               && (tool() == FaultTool::None || tool() == FaultTool::Partition)) {
        m_drag = DragMode::Line;
        setCursor(Qt::CrossCursor);
    }
    if (m_drag == DragMode::Card) {
        const auto centre = unzoomedPoint(at - m_grip);
        m_positions[m_dragged] = {std::clamp(centre.x() / std::max(1.0, m_area.width), 0.0, 1.0),
                                  std::clamp(centre.y() / std::max(1.0, m_area.height), 0.0, 1.0)};
        refresh();
        return;
    }
    if (m_drag == DragMode::Line) {
        m_lineEnd = at;
        update();
        return;
    }
    const auto subject = subjectAt(at);
    const bool draws = subject.kind == HitTarget::Kind::None || tool() == FaultTool::Partition;
    const bool isIdle =
        m_drawing->items.empty() || (!offersFaults() && subject.kind != HitTarget::Kind::Node);
    setCursor(isOnDivider(at) ? Qt::SplitHCursor
                  : isIdle    ? Qt::ArrowCursor
                  : draws     ? Qt::CrossCursor
                              : Qt::PointingHandCursor);
    hover(subject);
}

void Topology::hover(const HitTarget& subject)
{
    auto shown = subject;
    // A node's target names its last step, which must not count as a move of the pointer.
    shown.event = subject.kind == HitTarget::Kind::Node ? EventId{} : subject.event;
    if (!(shown == *m_hovered)) {
        *m_hovered = shown;
        m_run.stepper().hover(choiceOf(subject));
        refresh();
    }
}

/// Handles a click on the element that was pressed, which may have moved on since.
void Topology::handleClick(QPoint globalPosition)
{
    const auto subject = *m_pressedSubject;
    const auto* node = m_run.state() ? m_run.state()->node(subject.node) : nullptr;
    if (subject.kind == HitTarget::Kind::Restart && node != nullptr) {
        m_toolbar->setTool(FaultTool::None);
        actOrExplain(startLineOf(*node), m_pressed);
    } else if (tool() != FaultTool::None) {
        applyTool(subject, m_pressed);
    } else if (subject.kind == HitTarget::Kind::Region) {
        openRegionMenu(subject, globalPosition);
    } else if (subject.kind == HitTarget::Kind::Wall) {
        act("heal");
    } else if (subject.kind == HitTarget::Kind::Link) {
        toggleLink(subject.node, subject.peer, m_modifiers & Qt::ShiftModifier);
    } else if (subject.kind == HitTarget::Kind::Flight
               || subject.kind == HitTarget::Kind::Message) {
        m_cursor.setMessage(subject.event);
    } else if (subject.kind == HitTarget::Kind::None) {
        m_cursor.setNode({});
    }
}

void Topology::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::MiddleButton && m_drag == DragMode::Picture) {
        m_drag = DragMode::None;
        setCursor(Qt::ArrowCursor);
        return;
    }
    if (event->button() != Qt::LeftButton) {
        return;
    }
    const auto drag = std::exchange(m_drag, DragMode::None);
    setCursor(Qt::ArrowCursor);
    switch (drag) {
    case DragMode::OnCard:
        m_cursor.setNode(m_dragged);
        break;
    case DragMode::Card:
        emit placementChanged();
        break;
    case DragMode::Line:
        partitionAlong(m_pressed, event->position());
        break;
    case DragMode::OnBackground:
        handleClick(event->globalPosition().toPoint());
        break;
    case DragMode::Divider:
        emit nodesShareChanged();
        break;
    case DragMode::Picture:
    case DragMode::None:
        break;
    }
    update();
}

void Topology::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton) {
        return;
    }
    // The first click may have removed a message or a wall, so what lies below must not react.
    if (const auto choice = choiceOf(subjectAt(event->position()))) {
        m_run.stepper().click(*choice, common::run::ManualStepper::clickOf(*event));
    } else if (isOnDivider(event->position())) {
        setNodesShare(0);
        emit nodesShareChanged();
    } else if (!m_pressedElement && subjectAt(event->position()).kind == HitTarget::Kind::None) {
        if (m_zoom.factor > 1) {
            setZoom({});
        } else {
            resetPlacement();
        }
    }
    m_drag = DragMode::None;
}

void Topology::wheelEvent(QWheelEvent* event)
{
    if (m_drawing->items.empty()) {
        return;
    }
    // A two-finger scroll on a touchpad pans a zoomed-in picture, whereas a mouse wheel zooms. Only
    // touchpad events have a scroll phase.
    const auto by = event->pixelDelta();
    const bool touchpad = event->phase() != Qt::NoScrollPhase && !by.isNull();
    if (touchpad && m_zoom.factor > 1 && !(event->modifiers() & Qt::ControlModifier)) {
        const QPointF moved = by;
        setZoom(m_zoom.moved({moved.x(), moved.y()}, m_area.width, m_area.height));
    } else {
        const double notches = event->angleDelta().y() / 120.0;
        zoomAround(event->position(), std::pow(zoomStep, std::clamp(notches, -4.0, 4.0)));
    }
    event->accept();
}

bool Topology::event(QEvent* event)
{
    if (event->type() == QEvent::NativeGesture) {
        const auto* gesture = static_cast<QNativeGestureEvent*>(event);
        if (gesture->gestureType() == Qt::ZoomNativeGesture) {
            zoomAround(gesture->position(), 1 + gesture->value());
            return true;
        }
    }
    if (event->type() == QEvent::Gesture) {
        const auto* gesture = static_cast<QGestureEvent*>(event)->gesture(Qt::PinchGesture);
        if (const auto* pinch = static_cast<const QPinchGesture*>(gesture)) {
            zoomAround(mapFromGlobal(pinch->centerPoint()), pinch->scaleFactor());
            return true;
        }
    }
    if (event->type() == QEvent::ToolTip && m_drag == DragMode::None) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const auto text = tooltipOf(subjectAt(help->pos()));
        if (text.isEmpty()) {
            QToolTip::hideText();
        } else {
            QToolTip::showText(help->globalPos(), text, this);
        }
        return true;
    }
    if (event->type() == QEvent::Leave && m_hovered->kind != HitTarget::Kind::None) {
        hover({});
    }
    return QWidget::event(event);
}

bool Topology::focusNextPrevChild(bool next)
{
    // Qt also calls this function for Tab on the board and on child buttons, which keep the default
    // behaviour.
    const auto* focused = window()->focusWidget();
    if (m_layout->nodes.empty() || (focused != this && isAncestorOf(focused))) {
        return QWidget::focusNextPrevChild(next);
    }
    std::vector<NodeId> nodes;
    for (const auto& [node, rect] : m_layout->nodes) {
        nodes.push_back(node);
    }
    const auto now = std::ranges::find(nodes, m_cursor.node());
    const auto place = now == nodes.end() ? (next ? -1 : static_cast<int>(nodes.size()))
                                          : static_cast<int>(now - nodes.begin());
    const int requested = place + (next ? 1 : -1);
    // Past the last or before the first node, the focus moves to the next view. The selection
    // stays, because that view shows it.
    if (requested < 0 || requested >= static_cast<int>(nodes.size())) {
        return QWidget::focusNextPrevChild(next);
    }
    m_cursor.setNode(nodes[static_cast<std::size_t>(requested)]);
    return true;
}

void Topology::keyPressEvent(QKeyEvent* event)
{
    const auto node = m_cursor.node();
    const bool known = node && m_layout->find(node) != nullptr;
    if (event->modifiers() & Qt::ControlModifier) {
        const QPointF middle = toQt(m_area.centre());
        switch (event->key()) {
        case Qt::Key_0:
            return setZoom({});
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            return zoomAround(middle, zoomStep);
        case Qt::Key_Minus:
            return zoomAround(middle, 1 / zoomStep);
        default:
            return QWidget::keyPressEvent(event);
        }
    }
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Menu:
        // During manual stepping, Enter takes a choice.
        if (known && tool() != FaultTool::None && event->key() != Qt::Key_Menu) {
            return applyTool({HitTarget::Kind::Node, {}, node},
                             toQt(m_layout->find(node)->centre()));
        }
        if (known && (offersFaults() || m_run.perspective().isAvailable())
            && (event->key() == Qt::Key_Menu || !m_run.stepper().isActive())) {
            const auto* rect = m_layout->find(node);
            openMenu(nodeMenu(node),
                     mapToGlobal(QPoint(static_cast<int>(rect->x + 12),
                                        static_cast<int>(rect->y + rect->height))));
            return;
        }
        break;
    case Qt::Key_Delete:
    case Qt::Key_Backspace:
        if (known && !isClient(node)) {
            actOrExplain("crash " + name(node), toQt(m_layout->find(node)->centre()));
            return;
        }
        break;
    case Qt::Key_Question:
        showLegend(true);
        return;
    case Qt::Key_Escape:
        if (m_drag != DragMode::None || tool() != FaultTool::None) {
            m_drag = DragMode::None;
            m_toolbar->setTool(FaultTool::None);
            update();
            return;
        }
        if ((node || m_cursor.message()) && !(isClient(node) && m_run.selection().request())
            && !m_run.perspective().chosenObserver()) {
            m_cursor.setNode({});
            return;
        }
        break;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

} // namespace lightcone::panels::topology

#include "views/panels/timeline/canvas/input_handler.h"

#include "views/common/theme/keys.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QWheelEvent>
#include <QWidget>

#include <algorithm>
#include <cmath>
#include <utility>

namespace lightcone::panels::timeline {

using render::HitTarget;

InputHandler::InputHandler(QWidget& widget, common::theme::Cursor& cursor,
                           const common::run::RunView& run, Viewport& viewport,
                           const ModeSelector& mode, Folding& folding, const PictureStore& pictures,
                           const HitTester& hitTester, Navigator& navigator,
                           EventSelector& selector)
    : m_widget(widget)
    , m_cursor(cursor)
    , m_run(run)
    , m_viewport(viewport)
    , m_mode(mode)
    , m_folding(folding)
    , m_pictures(pictures)
    , m_hitTester(hitTester)
    , m_navigator(navigator)
    , m_selector(selector)
{
}

void InputHandler::startPicking()
{
    m_isPicking = true;
    m_widget.setCursor(Qt::CrossCursor);
    m_widget.setFocus();
}

void InputHandler::mousePress(const QMouseEvent& event)
{
    if (event.button() != Qt::LeftButton || !m_run.isOpen()) {
        return;
    }
    const auto at = event.position();
    m_pressedAt = at;
    m_draggedTo = at;
    m_press = common::run::ManualStepper::clickOf(event);
    m_hasClickedChoice = false;
    const bool onRuler = at.y() < Viewport::rulerHeight - 10;
    const bool onCursor =
        std::abs(at.x() - m_navigator.cursorX()) < 5 && at.y() < Viewport::rulerHeight;
    if (at.x() >= m_viewport.scale().gutter && (onRuler || onCursor)) {
        m_drag = DragMode::Scrub;
        m_selector.scrub(at.x());
    } else {
        m_drag = DragMode::Pressed;
    }
}

void InputHandler::mouseMove(const QMouseEvent& event)
{
    const auto at = event.position();
    if (m_drag == DragMode::Pressed && (at - m_pressedAt).manhattanLength() > 5) {
        m_drag = DragMode::Pan;
        m_widget.setCursor(Qt::ClosedHandCursor);
    }
    switch (m_drag) {
    case DragMode::Scrub:
        m_selector.scrub(at.x());
        return;
    case DragMode::Pan:
        m_viewport.scrollLanesBy(m_draggedTo.y() - at.y(), m_pictures.maxLaneScroll());
        m_navigator.pan(m_draggedTo.x() - at.x());
        m_draggedTo = at;
        return;
    case DragMode::None:
    case DragMode::Pressed:
        hover(at);
        return;
    }
}

void InputHandler::hover(QPointF at)
{
    const auto target = m_hitTester.subjectAt(at);
    const auto kind = target.kind;
    m_run.stepper().hover(choiceOf(target));
    m_widget.setCursor(m_isPicking                         ? Qt::CrossCursor
                           : kind == HitTarget::Kind::None ? Qt::ArrowCursor
                                                           : Qt::PointingHandCursor);
}

void InputHandler::leave()
{
    m_run.stepper().hover(std::nullopt);
}

void InputHandler::mouseRelease(const QMouseEvent& event)
{
    if (event.button() != Qt::LeftButton) {
        return;
    }
    if (std::exchange(m_drag, DragMode::None) == DragMode::Pressed) {
        click(m_pressedAt);
    }
    m_widget.setCursor(Qt::ArrowCursor);
}

void InputHandler::click(QPointF at)
{
    if (m_isPicking) {
        if (const auto id = m_hitTester.eventAt(at)) {
            m_isPicking = false;
            emit picked(id);
        }
        return;
    }
    const auto subject = m_hitTester.subjectAt(at);
    if (subject.kind == HitTarget::Kind::Choice) {
        m_hasClickedChoice = true;
        if (const auto index = choiceOf(subject)) {
            m_run.stepper().click(*index, m_press);
        }
        return;
    }
    if (unfold(subject, at)) {
        return;
    }
    if (subject.kind == HitTarget::Kind::Lane && subject.node == render::clientsLane
        && at.x() < m_viewport.scale().gutter) {
        toggleClients();
    } else {
        m_selector.select(subject, at);
    }
}

/// Returns the entry that an item stands for, if that is still valid. The picture may show an
/// earlier list of choices, whose indexes refer to other entries.
std::optional<std::size_t> InputHandler::choiceOf(const HitTarget& target) const
{
    const auto& entries = m_run.stepper().entries();
    const bool isValid = target.kind == HitTarget::Kind::Choice && m_run.stepper().hasCurrentList()
        && m_pictures.current()->events == m_run.eventCount() && target.count < entries.size()
        && entries[target.count].choice.message == target.event
        && entries[target.count].choice.node == target.node;
    return isValid ? std::optional<std::size_t>(target.count) : std::nullopt;
}

/// Opens folded time or a group of lanes. Returns whether the click was on either.
bool InputHandler::unfold(const HitTarget& target, QPointF at)
{
    if (target.kind == HitTarget::Kind::Fold) {
        return m_navigator.unfoldTime(target);
    }
    if (m_mode.showsOverview() || at.x() >= m_viewport.scale().gutter
        || !m_folding.ungroup(target.node, m_pictures.shown().get())) {
        return false;
    }
    m_navigator.refresh();
    return true;
}

void InputHandler::toggleClients()
{
    m_folding.toggleClients();
    emit pictureNeeded();
}

void InputHandler::mouseDoubleClick(const QMouseEvent& event)
{
    if (event.button() != Qt::LeftButton || !m_run.isOpen()) {
        return;
    }
    const auto subject = m_hitTester.subjectAt(event.position());
    // The first click has taken a choice, so something else may lie under the mouse by now.
    if (m_hasClickedChoice || subject.kind == HitTarget::Kind::Choice) {
        if (const auto index = choiceOf(subject)) {
            m_run.stepper().click(*index, common::run::ManualStepper::clickOf(event));
        }
        return;
    }
    if (subject.kind == HitTarget::Kind::Annotation) {
        emit annotationOpened(subject.event, subject.last);
        return;
    }
    zoomInOn(subject, event.position().x());
    m_drag = DragMode::None;
}

void InputHandler::zoomInOn(const HitTarget& target, double x)
{
    if (m_mode.showsOverview()) {
        const auto& scale = m_viewport.scale();
        const auto at = m_run.hasEvent(target.event)
            ? std::max(m_run.timeOf(target.event), scale.first)
            : scale.at(std::max(x, scale.gutter));
        m_navigator.showMessages(std::min(at, m_run.now()) - std::chrono::milliseconds(20),
                                 at + std::chrono::milliseconds(400));
        return;
    }
    if (m_mode.showsSteps()) {
        return;
    }
    const auto& trace = *m_run.trace();
    const bool hasEnd = target.event && m_run.hasEvent(target.last);
    if (hasEnd && trace[target.last].at > trace[target.event].at) {
        const auto from = trace[target.event].at;
        const auto to = trace[target.last].at;
        m_navigator.showInterval(from - (to - from) / 2, to + (to - from) / 2);
    } else {
        m_navigator.zoom(x, 0.25);
    }
}

void InputHandler::wheel(QWheelEvent& event)
{
    if (!m_run.isOpen()) {
        return;
    }
    const auto angle = event.angleDelta();
    if (event.modifiers() & Qt::ShiftModifier) {
        const int delta = angle.y() != 0 ? angle.y() : angle.x();
        m_viewport.scrollLanesBy(-delta / 4.0, m_pictures.maxLaneScroll());
        emit pictureNeeded();
    } else if (std::abs(angle.x()) > std::abs(angle.y())) {
        m_navigator.pan(-angle.x() / 2.0);
    } else {
        m_navigator.zoom(event.position().x(), std::pow(1.0025, -angle.y()));
    }
    event.accept();
}

bool InputHandler::gesture(const QNativeGestureEvent& event)
{
    if (m_run.isOpen() && event.gestureType() == Qt::ZoomNativeGesture && event.value() > -1) {
        m_navigator.zoom(event.position().x(), 1 / (1 + event.value()));
        return true;
    }
    return false;
}

bool InputHandler::keyPress(const QKeyEvent& event)
{
    const int key = common::theme::commandKeyOf(event);
    return selectionKey(event) || viewKey(key) || pickingKey(key);
}

bool InputHandler::selectionKey(const QKeyEvent& event)
{
    const bool control = event.modifiers() & Qt::ControlModifier;
    switch (common::theme::commandKeyOf(event)) {
    case Qt::Key_Left:
    case Qt::Key_Right:
        m_selector.stepEvents(event.key() == Qt::Key_Left ? -1 : 1,
                              control ? m_cursor.node() : NodeId{});
        return true;
    case Qt::Key_Up:
    case Qt::Key_Down:
        // During manual stepping, Up and Down select a choice instead.
        if (m_run.stepper().isActive()) {
            return false;
        }
        if (const auto& shown = m_pictures.shown()) {
            m_selector.stepLanes(event.key() == Qt::Key_Up ? -1 : 1, shown->lanes);
        }
        return true;
    case Qt::Key_Home:
        m_selector.goToStart();
        return true;
    case Qt::Key_End:
        m_selector.goToEnd();
        return true;
    case Qt::Key_C:
        if (!control) {
            m_cursor.setShowsCone(!m_cursor.showsCone());
        }
        return !control;
    default:
        return false;
    }
}

bool InputHandler::viewKey(int key)
{
    switch (key) {
    case Qt::Key_PageUp:
        m_navigator.pan(-m_viewport.scale().plotWidth() * 0.8);
        return true;
    case Qt::Key_PageDown:
        m_navigator.pan(m_viewport.scale().plotWidth() * 0.8);
        return true;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        m_navigator.zoom(m_navigator.cursorX(), 0.5);
        return true;
    case Qt::Key_Minus:
        m_navigator.zoom(m_navigator.cursorX(), 2);
        return true;
    case Qt::Key_0:
        m_navigator.fit();
        return true;
    case Qt::Key_O:
        if (m_mode.showsOverview()) {
            m_navigator.showMessages();
        } else {
            m_navigator.showOverview();
        }
        return true;
    case Qt::Key_G:
        toggleClients();
        return true;
    default:
        return false;
    }
}

bool InputHandler::pickingKey(int key)
{
    if (key == Qt::Key_Escape && std::exchange(m_isPicking, false)) {
        m_widget.unsetCursor();
        return true;
    }
    if (key == Qt::Key_Return && m_cursor.event() && std::exchange(m_isPicking, false)) {
        emit picked(m_cursor.event());
        return true;
    }
    return false;
}

} // namespace lightcone::panels::timeline

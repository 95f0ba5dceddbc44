#include "engine/picture/drawing/label.h"
#include "views/run/selection.h"
#include "views/timeline/canvas.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QScopedValueRollback>
#include <QToolTip>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>
#include <utility>

/// What mouse and keys do in the timeline.
namespace lightcone::timeline {

using picture::Subject;

Subject Canvas::subjectAt(QPointF at) const
{
    if (!*m_prepared || (m_steps ? !m_scale.steps : !(prepared()->scale == m_scale))) {
        return {};
    }
    const double offset = at.x() < m_scale.gutter ? 0 : m_glide.offset();
    return prepared()->drawing.hit({at.x() - offset, at.y()}, 5);
}

/// The last event at or left of x.
EventId Canvas::lastAt(double x) const
{
    const auto last = lastAtOrBefore(m_scale.at(x));
    if (!m_scale.steps) {
        return last;
    }
    // Events of one instant stand at different places.
    const auto& knots = m_scale.steps->knots;
    const auto next = std::ranges::upper_bound(knots, x, {}, &picture::StepAxis::Knot::x);
    const auto end = next != knots.end() ? next->event : knots.back().event;
    return std::min(last, EventId(end.value - 1));
}

/// The step that refused with this message, or that ignored it; none if neither.
EventId Canvas::reasonedStep(EventId send, EventId end) const
{
    const auto& trace = *m_run.trace();
    if (std::max(send, end).value > m_run.events()) {
        return {};
    }
    if (trace[send].kind == trace::Kind::Send
        && picture::voiceOf(trace, send) == node::Voice::Refusal) {
        return trace[send].cause;
    }
    const auto reason = end ? trace.reasons().of(end) : std::nullopt;
    return reason && reason->kind == node::Reason::Kind::Ignores ? end : EventId{};
}

EventId Canvas::lastAtOrBefore(Instant instant) const
{
    std::uint64_t low = 1;
    auto high = m_run.events() + 1;
    while (low < high) {
        const auto middle = low + (high - low) / 2;
        if ((*m_run.trace())[EventId(middle)].at <= instant) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return EventId(low - 1);
}

void Canvas::look(EventId id, bool selectNode)
{
    const QScopedValueRollback<bool> selecting(m_selecting, true);
    if (!id || id.value > m_run.events()) {
        m_cursor.setEvent({}, Instant{});
        return;
    }
    const auto& event = (*m_run.trace())[id];
    if (selectNode && event.node) {
        m_cursor.setNode(event.node);
    }
    m_cursor.setEvent(id, event.at);
}

EventId Canvas::eventAt(QPointF at) const
{
    const auto subject = subjectAt(at);
    if (subject.kind == Subject::Kind::Lane
        || std::max(subject.event, subject.last).value > m_run.events()) {
        return {};
    }
    const auto distance = [&](EventId id) {
        return std::abs(m_scale.x(id, (*m_run.trace())[id].at) - at.x());
    };
    const bool atHead = subject.kind == Subject::Kind::Message && subject.last
        && distance(subject.last) < distance(subject.event);
    return atHead ? subject.last : subject.event;
}

void Canvas::pick()
{
    m_picking = true;
    setCursor(Qt::CrossCursor);
    setFocus();
}

/// The end of an impossible operation is more informative than its beginning.
EventId Canvas::tellingEnd(EventId request) const
{
    const auto& linearizability = m_run.linearizability();
    const auto* impossible = linearizability && linearizability->places
        ? linearizability->places->impossibleAt(request)
        : nullptr;
    return impossible != nullptr && impossible->reply ? impossible->reply : request;
}

/// The strip of answers and a bundle of bars stand for many requests. Their worst one is meant.
void Canvas::pickRequest(const Subject& subject, double x)
{
    constexpr double reach = 4;
    if (m_lesson || !m_run.has(subject.event)) {
        return;
    }
    const bool isBundle = subject.kind == Subject::Kind::Bundle
        && (*m_run.trace())[subject.event].kind == trace::Kind::Request;
    if (isBundle || (subject.kind == Subject::Kind::Operation && m_overview)) {
        // A label can stand beside the requests that it counts.
        const auto named = m_run.timeOf(subject.event);
        const auto near = m_scale.at(x + 3 * reach) - m_scale.at(x);
        const bool isBeside = !isBundle && std::chrono::abs(named - m_scale.at(x)) > near;
        m_run.selection().pick(
            {.from = isBeside ? std::min(named, m_scale.at(x)) : m_scale.at(x - reach),
             .to = isBeside ? std::max(named + near, m_scale.at(x)) : m_scale.at(x + reach),
             .prefersFailed = true});
    } else if (subject.kind == Subject::Kind::Operation) {
        m_run.selection().pick({subject.event});
    }
}

void Canvas::click(const Subject& subject, QPointF at)
{
    if (m_picking) {
        if (const auto event = eventAt(at)) {
            m_picking = false;
            emit picked(event);
        }
        return;
    }
    if (unfold(subject, at)) {
        return;
    }
    pickRequest(subject, at.x());
    switch (subject.kind) {
    case Subject::Kind::Message: {
        const auto step = reasonedStep(subject.event, subject.last);
        look(step ? step : eventAt(at));
        m_cursor.setMessage(subject.event);
        return;
    }
    case Subject::Kind::Event:
    case Subject::Kind::Annotation:
    case Subject::Kind::Fault:
    case Subject::Kind::Bundle:
        look(subject.event);
        return;
    case Subject::Kind::Operation:
        look(tellingEnd(subject.event));
        return;
    case Subject::Kind::Lane:
        if (subject.node != picture::clientsLane) {
            m_cursor.setNode(subject.node);
        } else if (at.x() < m_scale.gutter) {
            turnClients();
        }
        if (at.x() >= m_scale.gutter) {
            look(lastAt(at.x()), false);
        }
        return;
    default:
        if (at.x() >= m_scale.gutter) {
            look(lastAt(at.x()), false);
        }
    }
}

void Canvas::turnClients()
{
    m_clients = m_clients == picture::Clients::Together ? picture::Clients::Apart
                                                        : picture::Clients::Together;
    order();
}

void Canvas::scrub(double x)
{
    look(lastAt(std::clamp(x, m_scale.gutter, m_scale.width)), false);
}

void Canvas::wheelEvent(QWheelEvent* event)
{
    if (!m_run.isOpen()) {
        return;
    }
    const auto angle = event->angleDelta();
    if (event->modifiers() & Qt::ShiftModifier) {
        const int delta = angle.y() != 0 ? angle.y() : angle.x();
        const double most = prepared() ? prepared()->mostScroll : 0;
        m_scroll = std::clamp(m_scroll - delta / 4.0, 0.0, most);
        order();
    } else if (std::abs(angle.x()) > std::abs(angle.y())) {
        pan(-angle.x() / 2.0);
    } else {
        zoom(event->position().x(), std::pow(1.0015, -angle.y()));
    }
    event->accept();
}

void Canvas::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !m_run.isOpen()) {
        return;
    }
    m_pressed = event->position();
    m_dragged = m_pressed;
    const bool onCursor = std::abs(m_pressed.x() - cursorX()) < 5 && m_pressed.y() < rulerHeight;
    if (m_pressed.x() >= m_scale.gutter && (m_pressed.y() < rulerHeight - 10 || onCursor)) {
        m_drag = Drag::Scrub;
        scrub(m_pressed.x());
    } else {
        m_drag = Drag::Pressed;
    }
}

void Canvas::mouseMoveEvent(QMouseEvent* event)
{
    const auto at = event->position();
    if (m_drag == Drag::Scrub) {
        scrub(at.x());
        return;
    }
    if (m_drag == Drag::Pressed && (at - m_pressed).manhattanLength() > 5) {
        m_drag = Drag::Pan;
        setCursor(Qt::ClosedHandCursor);
    }
    if (m_drag == Drag::Pan) {
        const double most = prepared() ? prepared()->mostScroll : 0;
        m_scroll = std::clamp(m_scroll - (at.y() - m_dragged.y()), 0.0, most);
        pan(m_dragged.x() - at.x());
        m_dragged = at;
        return;
    }
    const auto kind = subjectAt(at).kind;
    setCursor(m_picking                         ? Qt::CrossCursor
                  : kind == Subject::Kind::None ? Qt::ArrowCursor
                                                : Qt::PointingHandCursor);
}

void Canvas::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton) {
        return;
    }
    const auto drag = std::exchange(m_drag, Drag::None);
    if (drag == Drag::Pressed) {
        click(subjectAt(m_pressed), m_pressed);
    }
    setCursor(Qt::ArrowCursor);
}

void Canvas::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !m_run.isOpen()) {
        return;
    }
    const auto subject = subjectAt(event->position());
    if (subject.kind == Subject::Kind::Annotation) {
        emit annotationOpened(subject.event, subject.last);
        return;
    }
    if (m_overview) {
        const auto at = m_run.has(subject.event)
            ? std::max(m_run.timeOf(subject.event), m_scale.first)
            : m_scale.at(std::max(event->position().x(), m_scale.gutter));
        showMessages(std::min(at, m_run.now()) - std::chrono::milliseconds(20),
                     at + std::chrono::milliseconds(400));
        m_drag = Drag::None;
        return;
    }
    const auto& trace = *m_run.trace();
    const bool hasEnd = subject.event && subject.last && subject.last.value <= m_run.events();
    if (!m_steps && hasEnd && trace[subject.last].at > trace[subject.event].at) {
        const auto from = trace[subject.event].at;
        const auto to = trace[subject.last].at;
        show(from - (to - from) / 2, to + (to - from) / 2);
    } else if (!m_steps) {
        zoom(event->position().x(), 0.25);
    }
    m_drag = Drag::None;
}

void Canvas::stepEvents(int by, NodeId on)
{
    if (!m_run.isOpen()) {
        return;
    }
    const auto& trace = *m_run.trace();
    const auto size = m_run.events();
    auto number = std::min(m_cursor.event().value, size);
    while (true) {
        if (by > 0 ? number >= size : number <= 1) {
            if (by < 0 && !on) {
                look({}, false);
            }
            return;
        }
        number = by > 0 ? number + 1 : number - 1;
        if (!on || trace[EventId(number)].node == on) {
            look(EventId(number), false);
            return;
        }
    }
}

void Canvas::goToStart()
{
    if (m_run.isOpen() && m_run.events() > 0) {
        look(EventId(1), false);
    }
}

void Canvas::goToEnd()
{
    if (!m_run.isOpen() || m_run.events() == 0) {
        return;
    }
    look(EventId(m_run.events()), false);
    m_cursor.setFollowsEnd(true);
}

void Canvas::keyPressEvent(QKeyEvent* event)
{
    const bool control = event->modifiers() & Qt::ControlModifier;
    const auto on = control ? m_cursor.node() : NodeId{};
    const auto selectLane = [this](int by) {
        if (!prepared() || prepared()->lanes.empty()) {
            return;
        }
        auto lanes = prepared()->lanes;
        std::erase(lanes, picture::clientsLane);
        const auto count = static_cast<int>(lanes.size());
        const auto now = std::ranges::find(lanes, m_cursor.node());
        const int place = now == lanes.end() ? (by > 0 ? 0 : count - 1)
                                             : static_cast<int>(now - lanes.begin()) + by;
        m_cursor.setNode(lanes[static_cast<std::size_t>(std::clamp(place, 0, count - 1))]);
    };
    switch (event->key()) {
    case Qt::Key_Left:
        return stepEvents(-1, on);
    case Qt::Key_Right:
        return stepEvents(1, on);
    case Qt::Key_Up:
        return selectLane(-1);
    case Qt::Key_Down:
        return selectLane(1);
    case Qt::Key_Home:
        return goToStart();
    case Qt::Key_End:
        return goToEnd();
    case Qt::Key_PageUp:
        return pan(-m_scale.plotWidth() * 0.8);
    case Qt::Key_PageDown:
        return pan(m_scale.plotWidth() * 0.8);
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoom(cursorX(), 0.5);
    case Qt::Key_Minus:
        return zoom(cursorX(), 2);
    case Qt::Key_0:
        return fit();
    case Qt::Key_Escape:
        if (std::exchange(m_picking, false)) {
            return unsetCursor();
        }
        break;
    case Qt::Key_Return:
        if (m_cursor.event() && std::exchange(m_picking, false)) {
            emit picked(m_cursor.event());
            return;
        }
        break;
    case Qt::Key_O:
        return m_overview ? showMessages() : showOverview();
    case Qt::Key_G:
        return turnClients();
    case Qt::Key_C:
        if (!control) {
            m_cursor.setCone(!m_cursor.cone());
            return;
        }
        break;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

bool Canvas::event(QEvent* event)
{
    if (event->type() == QEvent::NativeGesture && m_run.isOpen()) {
        const auto* gesture = static_cast<QNativeGestureEvent*>(event);
        if (gesture->gestureType() == Qt::ZoomNativeGesture && gesture->value() > -1) {
            zoom(gesture->position().x(), 1 / (1 + gesture->value()));
            return true;
        }
    }
    if (event->type() == QEvent::ToolTip && m_drag == Drag::None) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const auto text = describe(subjectAt(help->pos()));
        if (text.isEmpty()) {
            QToolTip::hideText();
        } else {
            QToolTip::showText(help->globalPos(), text, this);
        }
        return true;
    }
    return QWidget::event(event);
}

} // namespace lightcone::timeline

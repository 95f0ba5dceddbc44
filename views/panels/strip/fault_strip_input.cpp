// What mouse and keys do in the strip.
#include "views/common/run/selection.h"
#include "views/common/theme/text.h"
#include "views/panels/strip/fault_strip.h"

#include <QContextMenuEvent>
#include <QMenu>
#include <QToolTip>

namespace lightcone::panels::strip {

using render::FaultActBar;
using render::HitTarget;

namespace {

template <class Item>
Item nextInRing(const std::vector<Item>& ring, Item item, int direction)
{
    const auto index = std::ranges::find(ring, item) - ring.begin();
    return ring.at(static_cast<std::size_t>(index + std::ssize(ring) + direction) % ring.size());
}

} // namespace

const FaultActBar* FaultStrip::barAt(QPointF at) const
{
    if (!runStrip()) {
        return nullptr;
    }
    // Among faults that are drawn as one, a long one must not hide a short one.
    const render::Point point{at.x(), at.y()};
    const auto rank = [&](const FaultActBar& bar) {
        return std::pair(!bar.rect.contains(point),
                         bar.rect.width + std::abs(bar.rect.centre().x - point.x));
    };
    const FaultActBar* best = nullptr;
    for (const auto& bar : runStrip()->bars) {
        if (bar.rect.grown(handleReach).contains(point)
            && (best == nullptr || rank(bar) < rank(*best))) {
            best = &bar;
        }
    }
    return best;
}

const FaultActBar* FaultStrip::focusedBar() const
{
    const auto bar = std::ranges::find(runStrip()->bars, m_shown->focused, &FaultActBar::act);
    return bar != runStrip()->bars.end() ? &*bar : nullptr;
}

HitTarget FaultStrip::subjectAt(QPointF at) const
{
    if (!runStrip()) {
        return {};
    }
    const double top = runStrip()->faults.height;
    return at.y() < top ? runStrip()->faults.hitTest({at.x(), at.y()})
                        : runStrip()->responses.hitTest({at.x(), at.y() - top});
}

QString FaultStrip::tooltipAt(QPointF at) const
{
    const auto subject = subjectAt(at);
    auto hint = barAt(at) != nullptr && m_editor->canEdit()
        ? tr("Drag to move the fault, or drag an end to resize it. Right-click for more.")
        : tr("Drag to select a time range.");
    return subject.kind == HitTarget::Kind::None
        ? hint
        : q(runStrip()->tips.at(subject.count)) + u'\n' + hint;
}

bool FaultStrip::event(QEvent* event)
{
    const auto type = event->type();
    if (type == QEvent::ToolTip && !m_editor->isActive()) {
        const auto* help = static_cast<QHelpEvent*>(event);
        QToolTip::showText(help->globalPos(), plainTooltip(tooltipAt(help->pos())), this);
        return true;
    }
    if (type == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool moves = (key->key() == Qt::Key_Left || key->key() == Qt::Key_Right)
            && !key->modifiers().testFlag(Qt::AltModifier);
        const bool cancels = key->key() == Qt::Key_Escape || key->matches(QKeySequence::Undo);
        if (moves || key->key() == Qt::Key_Insert || (cancels && m_editor->isActive())) {
            event->accept();
            return true;
        }
    } else if (type == QEvent::FocusOut && m_editor->isEditing()) {
        m_editor->cancel();
    } else if (type == QEvent::Show || type == QEvent::Resize) {
        refresh();
    }
    return QWidget::event(event);
}

void FaultStrip::mousePressEvent(QMouseEvent* event)
{
    m_editor->commit(); // of an edit by keys
    m_shown->press.reset();
    if (event->button() != Qt::LeftButton || !runStrip() || m_editor->isActive()) {
        return;
    }
    m_editor->cancel();
    const auto* bar = barAt(event->position());
    m_shown->focused = bar != nullptr ? bar->act : EventId{};
    m_shown->press =
        MousePress{event->position(), runStrip()->scale.at(event->position().x()),
                   bar != nullptr && m_editor->canEdit() ? std::optional(*bar) : std::nullopt};
    update();
}

void FaultStrip::mouseMoveEvent(QMouseEvent* event)
{
    const auto at = event->position();
    if (!m_shown->press) {
        const auto* bar = barAt(at);
        setCursor(bar != nullptr && m_editor->canEdit() ? cursorOf(dragHandleAt(bar->rect, at.x()))
                                                        : Qt::IBeamCursor);
        return;
    }
    const auto press = *m_shown->press;
    if (!press.isDrag && (at - press.position).manhattanLength() < dragDistance) {
        return;
    }
    m_shown->press->isDrag = true;
    if (press.bar) {
        return dragBar(press, *event);
    }
    const auto step = roundTickInterval(runStrip()->scale, mouseStep);
    m_run.selection().selectRange(snapped(press.at, step),
                                  snapped(runStrip()->scale.at(at.x()), step));
    if (!press.isDrag) {
        emit rangeSelected();
    }
}

void FaultStrip::dragBar(const MousePress& press, const QMouseEvent& event)
{
    if (!press.isDrag) {
        m_editor->begin(*press.bar);
    }
    const auto& scale = runStrip()->scale;
    const auto grip = dragHandleAt(press.bar->rect, press.position.x());
    auto draft = m_editor->original().moved(grip, scale.at(event.position().x()) - press.at,
                                            roundTickInterval(scale, mouseStep), m_run.now());
    if (grip == DragHandle::Whole && m_nodeAt) {
        draft.assignToNode(m_nodeAt(event.globalPosition()), *press.bar);
    }
    m_editor->update(draft);
}

void FaultStrip::mouseReleaseEvent(QMouseEvent* /*event*/)
{
    if (const auto press = std::exchange(m_shown->press, std::nullopt)) {
        press->isDrag ? m_editor->commit() : click(*press);
    }
}

void FaultStrip::goTo(Instant at)
{
    at = std::clamp(at, Instant{}, m_run.now());
    m_run.selection().clear();
    m_run.cursor().setEvent(
        std::min(trace::eventAt(*m_run.trace(), at), EventId(m_run.eventCount())), at);
}

void FaultStrip::click(const MousePress& press)
{
    const auto subject = subjectAt(press.position);
    const auto& harm = runStrip()->impactSpans;
    if (subject.kind == HitTarget::Kind::Operation && !harm.empty()) {
        // A label can stand beside the requests that it counts, so the nearest ones are meant.
        const auto span = std::ranges::min(harm, {}, [&](const render::TimeSpan& each) {
            return std::max(each.from - press.at, press.at - each.to);
        });
        m_run.selection().selectRequest({.from = span.from, .to = span.to, .prefersFailed = true});
    } else {
        goTo(subject.kind == HitTarget::Kind::Fault ? m_run.timeOf(subject.event) : press.at);
    }
}

void FaultStrip::contextMenuEvent(QContextMenuEvent* event)
{
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard && runStrip();
    const auto* bar = byKey ? focusedBar() : barAt(event->pos());
    if (bar == nullptr || !m_editor->canEdit()) {
        return;
    }
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto offer = [&](const QString& text, const FaultDraft& draft) {
        menu->addAction(text, this,
                        common::run::guardedByTrace(m_run, [this, edited = *bar, draft] {
                            if (m_editor->begin(edited)) {
                                m_editor->update(draft);
                                m_editor->commit();
                            }
                        }));
    };
    offer(tr("Delete this fault"), {.from = bar->from, .isDeleted = true});
    menu->addSeparator();
    for (const auto node : runStrip()->members) {
        FaultDraft draft{bar->from, bar->to};
        if (draft.assignToNode(node, *bar); draft.newNode) {
            offer(tr("Move to %1").arg(escapeMnemonics(q(m_run.trace()->about().nameOf(node)))),
                  draft);
        }
    }
    menu->popup(event->globalPos());
}

void FaultStrip::keyPressEvent(QKeyEvent* event)
{
    if (m_editor->isActive()
        && (event->key() == Qt::Key_Escape || event->matches(QKeySequence::Undo))) {
        m_editor->cancel();
    } else if (!runStrip() || !handleKey(*event)) {
        QWidget::keyPressEvent(event);
    }
    update();
}

bool FaultStrip::handleKey(const QKeyEvent& event)
{
    const int direction = event.key() == Qt::Key_Left || event.key() == Qt::Key_Up ? -1 : 1;
    switch (event.key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
        moveByKey(direction, event.modifiers());
        return true;
    case Qt::Key_Up:
    case Qt::Key_Down:
        event.modifiers().testFlag(Qt::ShiftModifier) ? assignToNextNode(direction)
                                                      : focusNextBar(direction);
        return true;
    case Qt::Key_N:
    case Qt::Key_Insert:
        addByKey(newFaultVerb(event.modifiers()));
        return true;
    case Qt::Key_Delete:
    case Qt::Key_Backspace:
        if (editFocused()) {
            m_editor->update({.from = m_editor->bar().from, .isDeleted = true});
            m_editor->bar().act ? m_editor->commit() : m_editor->cancel();
        }
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        m_editor->commit();
        return true;
    default:
        return false;
    }
}

bool FaultStrip::editFocused()
{
    const auto* bar = focusedBar();
    return m_editor->isEditing() || (bar != nullptr && m_editor->begin(*bar));
}

void FaultStrip::moveByKey(int direction, Qt::KeyboardModifiers modifiers)
{
    const auto step = roundTickInterval(runStrip()->scale, keyStep);
    const auto grip = modifiers.testFlag(Qt::ShiftModifier) ? DragHandle::End
        : modifiers.testFlag(Qt::ControlModifier)           ? DragHandle::Start
                                                            : DragHandle::Whole;
    const auto at = m_run.cursor().instant();
    if (editFocused()) {
        m_editor->update(m_editor->draft().moved(grip, direction * step, step, m_run.now()));
    } else if (grip == DragHandle::Whole) {
        goTo(snapped(at + direction * step, step));
    } else {
        auto range = m_run.selection().range().value_or(common::run::TimeRange{at, at});
        (grip == DragHandle::End ? range.to : range.from) += direction * step;
        m_run.selection().selectRange(range.from, range.to);
        emit rangeSelected();
    }
}

/// After the last bar comes none, so that the keys move the cursor and the range.
void FaultStrip::focusNextBar(int direction)
{
    if (m_editor->isActive()) {
        return;
    }
    m_editor->cancel();
    std::vector<EventId> ring{EventId{}};
    for (const auto& bar : runStrip()->bars) {
        if (bar.act != ring.back()) {
            ring.push_back(bar.act);
        }
    }
    m_shown->focused = nextInRing(ring, m_shown->focused, direction);
    if (const auto* bar = focusedBar()) {
        setAccessibleDescription(q(bar->label));
        goTo(bar->from);
    }
}

void FaultStrip::assignToNextNode(int direction)
{
    if (editFocused()) {
        auto draft = m_editor->draft();
        const auto& bar = m_editor->bar();
        draft.assignToNode(
            nextInRing(runStrip()->members, draft.newNode ? draft.newNode : bar.node, direction),
            bar);
        m_editor->update(draft);
    }
}

/// Over the selected range, or else for some steps from the cursor.
void FaultStrip::addByKey(faults::actions::Verb verb)
{
    const auto& members = runStrip()->members;
    if (members.empty() || !m_editor->begin({})) {
        return;
    }
    const auto step = roundTickInterval(runStrip()->scale, keyStep);
    const auto from = snapped(std::min(m_run.cursor().instant(), m_run.now() - 20 * step), step);
    const auto range =
        m_run.selection().range().value_or(common::run::TimeRange{from, from + 10 * step});
    const auto node = m_run.cursor().node();
    m_editor->update({.from = range.from,
                      .to = range.to < m_run.now() ? std::optional(range.to) : std::nullopt,
                      .newNode = std::ranges::count(members, node) > 0 ? node : members.front(),
                      .verb = verb});
}

} // namespace lightcone::panels::strip

#include "views/panels/strip/popover.h"

#include <QApplication>
#include <QLayout>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>

namespace lightcone::panels::strip {

namespace {

// In pixels.
constexpr int popoverShadow = 3;
constexpr int popoverTail = 8;
constexpr int popoverTailInset = 28;

} // namespace

Popover::Popover(const common::theme::Theme& theme, QWidget& window)
    : QWidget(&window)
    , m_theme(theme)
{
    setAttribute(Qt::WA_NoMousePropagation);
    setContentsMargins(popoverShadow, popoverShadow, popoverShadow, popoverTail);
    QCoreApplication::instance()->installEventFilter(this);
}

void Popover::showAbove(const QRect& anchor)
{
    m_anchor = anchor;
    ensurePolished();
    place();
    show();
    raise();
}

void Popover::place()
{
    const auto room = parentWidget()->size();
    const int wide = std::max(minimumSizeHint().width(), 20 * fontMetrics().height());
    const int high = std::max(heightForWidth(wide), minimumSizeHint().height());
    const int inset = std::min(m_anchor.width() / 2, popoverTailInset);
    const bool fitsRight = m_anchor.right() - inset - popoverTailInset + wide <= room.width();
    const int tip = fitsRight ? m_anchor.right() - inset : m_anchor.left() + inset;
    const int left =
        std::max(0, fitsRight ? tip - popoverTailInset : tip + popoverTailInset - wide);
    m_tailX = std::clamp(tip - left, popoverTailInset, wide - popoverTailInset);
    setGeometry(left, std::max(0, m_anchor.top() - high), wide, high);
    update();
}

bool Popover::event(QEvent* event)
{
    const bool isHandled = QWidget::event(event);
    if (event->type() == QEvent::LayoutRequest) {
        place();
    }
    return isHandled;
}

bool Popover::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::MouseButtonPress && watched->isWidgetType() && isVisible()) {
        const auto* widget = static_cast<QWidget*>(watched);
        if (widget->window() == window() && widget != this && !isAncestorOf(widget)) {
            emit pressedOutside();
        }
    }
    return false;
}

void Popover::paintEvent(QPaintEvent* /*event*/)
{
    const auto card = QRectF(contentsRect()).adjusted(0.5, 0.5, -0.5, -0.5);
    QPainterPath outline;
    outline.addRoundedRect(card, 10, 10);
    QPainterPath tail;
    tail.moveTo(m_tailX - popoverTail, card.bottom() - 1);
    tail.lineTo(m_tailX, card.bottom() + popoverTail - 1);
    tail.lineTo(m_tailX + popoverTail, card.bottom() - 1);
    tail.closeSubpath();

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.colorOf(render::ColorRole::Muted, 0.14));
    painter.drawRoundedRect(card.adjusted(-2, -1, 2, popoverShadow), 12, 12);
    painter.setPen(m_theme.colorOf(render::ColorRole::Faint, 0.6));
    painter.setBrush(m_theme.colorOf(render::ColorRole::Panel));
    painter.drawPath(outline.united(tail));
}

bool Popover::focusNextPrevChild(bool next)
{
    auto* const start = focusWidget() != nullptr ? focusWidget() : this;
    auto* widget = start;
    do {
        widget = next ? widget->nextInFocusChain() : widget->previousInFocusChain();
    } while (widget != start
             && !(isAncestorOf(widget) && widget->isVisible() && widget->isEnabled()
                  && (widget->focusPolicy() & Qt::TabFocus) != 0));
    widget->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

} // namespace lightcone::panels::strip

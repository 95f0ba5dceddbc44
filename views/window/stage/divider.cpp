#include "views/window/stage/divider.h"

#include <QMouseEvent>
#include <QPainter>

namespace lightcone::window {

Divider::Divider(const common::theme::Theme& theme, Qt::Orientation direction, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_direction(direction)
{
    setAttribute(Qt::WA_Hover);
    setCursor(direction == Qt::Horizontal ? Qt::SplitHCursor : Qt::SplitVCursor);
}

int Divider::along(QPoint point) const
{
    return m_direction == Qt::Horizontal ? point.x() : point.y();
}

void Divider::paintEvent(QPaintEvent* /*event*/)
{
    if (underMouse() || m_grip) {
        const auto line = m_direction == Qt::Horizontal ? QRect(width() / 2 - 1, 0, 2, height())
                                                        : QRect(0, height() / 2 - 1, width(), 2);
        QPainter(this).fillRect(line, m_theme.colorOf(render::ColorRole::Calm, 0.5));
    }
}

void Divider::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton) {
        m_grip = along(event->position().toPoint());
    }
}

void Divider::mouseMoveEvent(QMouseEvent* event)
{
    if (m_grip) {
        emit dragged(along(mapToParent(event->position().toPoint())) - *m_grip);
    }
}

void Divider::mouseReleaseEvent(QMouseEvent* /*event*/)
{
    m_grip.reset();
    update();
}

void Divider::mouseDoubleClickEvent(QMouseEvent* /*event*/)
{
    emit resetRequested();
}

} // namespace lightcone::window

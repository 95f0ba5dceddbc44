#include "views/pages/lesson/continue_button.h"

#include <QPainter>

#include <cmath>

namespace lightcone::pages::lesson {

ContinueButton::ContinueButton(const common::theme::Theme& theme, QWidget* parent)
    : QPushButton(parent)
    , m_theme(theme)
{
    setProperty("primary", true);
    setProperty("large", true);
}

void ContinueButton::setProgress(double share)
{
    // Repaint only if the length of the progress line changes by at least one pixel.
    if (std::lround(share * width()) != std::lround(m_share * width())) {
        m_share = share;
        update();
    }
}

void ContinueButton::paintEvent(QPaintEvent* event)
{
    QPushButton::paintEvent(event);
    if (m_share <= 0) {
        return;
    }
    constexpr double margin = 8;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(
        QPen(m_theme.colorOf(render::ColorRole::Background, 0.7), 2, Qt::SolidLine, Qt::RoundCap));
    const double y = height() - 5;
    painter.drawLine(QPointF(margin, y), QPointF(margin + (width() - 2 * margin) * m_share, y));
}

} // namespace lightcone::pages::lesson

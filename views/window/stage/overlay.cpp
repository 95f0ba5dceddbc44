#include "views/window/stage/overlay.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>

#include <algorithm>

namespace lightcone::window {

Overlay::Overlay(const common::theme::Theme& theme, QWidget& anchor)
    : QWidget(anchor.parentWidget())
    , m_theme(theme)
    , m_anchor(anchor)
    , m_rows(new QVBoxLayout(this))
{
    m_rows->setContentsMargins(0, 0, 0, 0);
    m_rows->setSizeConstraint(QLayout::SetNoConstraint);
    anchor.installEventFilter(this);
    installEventFilter(this);
}

bool Overlay::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if (watched == this ? type == QEvent::LayoutRequest || type == QEvent::Show
                        : type == QEvent::Resize || type == QEvent::Move) {
        constexpr int margin = common::theme::Space::small;
        const int wide = m_anchor.width() - 2 * margin;
        const int high = std::max(m_rows->heightForWidth(wide), m_rows->minimumSize().height());
        const int top = m_anchor.height() - high;
        setGeometry(m_anchor.x() + margin, m_anchor.y() + top, wide, high);
        raise();
    }
    return false;
}

/// Paints an opaque background, because the banners themselves are translucent.
void Overlay::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.colorOf(render::ColorRole::Background));
    painter.drawRoundedRect(rect(), 6, 6);
}

} // namespace lightcone::window

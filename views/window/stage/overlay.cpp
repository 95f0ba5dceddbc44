#include "views/window/stage/overlay.h"

#include <QBoxLayout>
#include <QEvent>
#include <QMenuBar>
#include <QPainter>

#include <algorithm>

namespace lightcone::window {

Overlay::Overlay(const common::theme::Theme& theme, QWidget& anchor)
    : QWidget(anchor.window())
    , m_theme(theme)
    , m_anchor(anchor)
    , m_rows(new QVBoxLayout(this))
{
    m_rows->setContentsMargins(0, 0, 0, 0);
    m_rows->setSizeConstraint(QLayout::SetNoConstraint);
    anchor.installEventFilter(this);
    parentWidget()->installEventFilter(this);
    installEventFilter(this);
}

bool Overlay::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if (watched == this ? type == QEvent::LayoutRequest || type == QEvent::Show
                        : type == QEvent::Resize || type == QEvent::Move) {
        place();
    }
    return false;
}

void Overlay::place()
{
    constexpr int margin = common::theme::Space::small;
    const auto* menus = parentWidget()->findChild<QMenuBar*>(QString(), Qt::FindDirectChildrenOnly);
    const bool isOnMenus = menus != nullptr && menus->isVisible() && !menus->actions().isEmpty();
    QRect room(m_anchor.mapTo(parentWidget(), QPoint()), m_anchor.size());
    if (isOnMenus) {
        const auto* corner = menus->cornerWidget();
        room.setLeft(menus->actionGeometry(menus->actions().last()).right());
        room.setRight(corner != nullptr ? corner->x() : menus->width());
    }
    const int wide = room.width() - 2 * margin;
    const int high = std::max(m_rows->heightForWidth(wide), m_rows->minimumSize().height());
    setGeometry(room.x() + margin, isOnMenus ? 2 : room.bottom() + 1 - high, wide, high);
    raise();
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

#pragma once

#include <QScreen>
#include <QStyle>
#include <QWidget>

namespace lightcone::window {

/// The remembered geometry. Without one: a comfortable size, or the whole screen if it is smaller.
inline void takeFirstSize(QWidget& window, const QByteArray& remembered)
{
    constexpr QSize wanted(1400, 900);
    const auto room = window.screen()->availableSize();
    window.resize(wanted.boundedTo(room));
    const auto title = window.style()->pixelMetric(QStyle::PM_TitleBarHeight);
    if (wanted.width() > room.width() || wanted.height() + title > room.height()) {
        window.setWindowState(window.windowState() | Qt::WindowMaximized);
    }
    window.restoreGeometry(remembered);
}

} // namespace lightcone::window

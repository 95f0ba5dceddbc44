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

/// A window grows with its text. This keeps it on the screen.
inline void keepOnScreen(QWidget& window)
{
    const auto room = window.screen()->availableGeometry();
    const auto title = window.style()->pixelMetric(QStyle::PM_TitleBarHeight);
    if (window.isMaximized() || room.contains(window.geometry())) {
        return;
    }
    const auto inner = room.adjusted(0, title, 0, 0);
    QRect place({}, window.size().boundedTo(inner.size()));
    place.moveCenter(inner.center());
    window.setGeometry(place);
}

} // namespace lightcone::window

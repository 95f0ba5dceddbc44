#pragma once

#include <QScreen>
#include <QStyle>
#include <QWidget>

namespace lightcone::window {

/// The remembered geometry. Without one: a comfortable size, or the whole screen if it is smaller.
inline void applyInitialGeometry(QWidget& window, const QByteArray& remembered)
{
    constexpr QSize requested(1400, 900);
    const auto room = window.screen()->availableSize();
    window.resize(requested.boundedTo(room));
    const auto title = window.style()->pixelMetric(QStyle::PM_TitleBarHeight);
    if (requested.width() > room.width() || requested.height() + title > room.height()) {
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

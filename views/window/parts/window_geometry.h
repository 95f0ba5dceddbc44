#pragma once

#include <QGuiApplication>
#include <QScreen>
#include <QStyle>
#include <QWidget>

namespace lightcone::window {

/// Restores the remembered geometry. Without one, uses a default size, or maximises the window on a
/// smaller screen.
inline void applyInitialGeometry(QWidget& window, const QByteArray& remembered)
{
    constexpr QSize requested(1400, 900);
    const auto room = window.screen()->availableSize();
    window.resize(requested.boundedTo(room));
    const auto title = window.style()->pixelMetric(QStyle::PM_TitleBarHeight);
    if (requested.width() > room.width() || requested.height() + title > room.height()) {
        window.setWindowState(window.windowState() | Qt::WindowMaximized);
        if (QGuiApplication::platformName().startsWith(u"wayland")) {
            // Wayland disconnects a maximised window that is larger than the screen. An explicit
            // minimum replaces the layout's minimum, which can exceed a very small screen.
            window.setMinimumSize(room / 2);
        }
    }
    window.restoreGeometry(remembered);
}

/// Moves and shrinks the window so that it lies on the screen, for example after its text has
/// grown. A geometry that was saved at another scale does not say on which screen the window was.
inline void keepOnScreen(QWidget& window, QScreen& screen)
{
    const auto room = screen.availableGeometry();
    const bool isOnScreen = window.screen() == &screen;
    if (isOnScreen && (window.isMaximized() || room.contains(window.geometry()))) {
        return;
    }
    const auto states = window.windowState();
    const auto title = window.style()->pixelMetric(QStyle::PM_TitleBarHeight);
    const auto inner = room.adjusted(0, title, 0, 0);
    QRect place({}, window.size().boundedTo(inner.size()));
    place.moveCenter(inner.center());
    window.setScreen(&screen);
    window.setGeometry(place);
    window.setWindowState(states); // setGeometry() ends the maximised state
}

} // namespace lightcone::window

#include "views/window/lesson/calm_layout.h"

#include <QDockWidget>
#include <QMenuBar>
#include <QToolBar>

namespace lightcone::window {

void CalmLayout::enter(QDockWidget& picture, QDockWidget& timeline,
                       const std::vector<QDockWidget*>& rest, QToolBar& tools)
{
    if (m_on) {
        return;
    }
    m_usual = m_window.saveState(m_version);
    m_on = true;
    m_picture = &picture;
    m_timeline = &timeline;
    for (auto* dock : rest) {
        // Floating panels stay visible.
        if (dock != &picture && dock != &timeline && !dock->isFloating()) {
            dock->hide();
        }
    }
    tools.hide();
    if (!picture.isFloating() && !timeline.isFloating()) {
        // One above the other, wherever the user has put them.
        m_window.addDockWidget(Qt::LeftDockWidgetArea, &picture);
        m_window.splitDockWidget(&picture, &timeline, Qt::Vertical);
    }
    picture.show();
    timeline.show();
    size();
}

void CalmLayout::size()
{
    if (m_on) {
        const int room = m_window.height() - m_window.menuBar()->height();
        const int picture = room * 46 / 100; // the timeline has a head, too
        m_window.resizeDocks({m_picture, m_timeline}, {picture, room - picture}, Qt::Vertical);
    }
}

void CalmLayout::leave()
{
    if (m_on) {
        m_on = false;
        restore(m_usual);
    }
}

/// Qt 6.4 keeps a copy of a layout that is too large for a hidden, maximized window, and applies it
/// when the window appears. The copy points to freed memory if the panels have changed meanwhile.
/// So a hidden window is not maximized while it restores.
bool CalmLayout::restore(const QByteArray& saved)
{
    if (m_window.isVisible()) {
        return m_window.restoreState(saved, m_version);
    }
    const auto state = m_window.windowState();
    m_window.setWindowState(Qt::WindowNoState);
    const bool restored = m_window.restoreState(saved, m_version);
    m_window.setWindowState(state);
    return restored;
}

QByteArray CalmLayout::usual() const
{
    return m_on ? m_usual : m_window.saveState(m_version);
}

} // namespace lightcone::window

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
        if (dock != &picture && dock != &timeline) {
            dock->hide();
        }
    }
    tools.hide();
    // One above the other, wherever a saved layout has put them.
    m_window.addDockWidget(Qt::LeftDockWidgetArea, &picture);
    m_window.splitDockWidget(&picture, &timeline, Qt::Vertical);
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
    const auto state = m_window.windowState();
    const bool hidden = !m_window.isVisible();
    if (hidden) {
        m_window.setWindowState(Qt::WindowNoState);
    }
    const bool restored = m_window.restoreState(saved, m_version);
    dockFloatingPanels();
    if (hidden) {
        m_window.setWindowState(state);
    }
    return restored;
}

/// A layout of an earlier release can have panels that float, alone or as tabs of one window. A
/// single panel returns to its place. Tabs have lost theirs, and go to the right edge.
void CalmLayout::dockFloatingPanels()
{
    QDockWidget* firstTab = nullptr;
    for (auto* dock : m_window.findChildren<QDockWidget*>()) {
        if (dock->parentWidget() == &m_window) {
            dock->setFloating(false);
        }
        if (dock->window() == &m_window) {
            continue;
        }
        const bool closed = dock->isHidden() && dock->testAttribute(Qt::WA_WState_ExplicitShowHide);
        m_window.removeDockWidget(dock);
        dock->setParent(&m_window);
        m_window.addDockWidget(Qt::RightDockWidgetArea, dock);
        dock->setFloating(false);
        if (firstTab != nullptr) {
            m_window.tabifyDockWidget(firstTab, dock);
        } else {
            firstTab = dock;
        }
        dock->setHidden(closed);
    }
}

QByteArray CalmLayout::usual() const
{
    return m_on ? m_usual : m_window.saveState(m_version);
}

} // namespace lightcone::window

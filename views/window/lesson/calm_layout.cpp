#include "views/window/lesson/calm_layout.h"

#include <QDockWidget>
#include <QToolBar>

#include <algorithm>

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
    picture.show();
    timeline.show();
    size();
}

void CalmLayout::size()
{
    if (m_on) {
        const int timeline = std::clamp(m_window.height() / 5, 170, 320);
        m_window.resizeDocks({m_picture, m_timeline}, {m_window.height() - timeline, timeline},
                             Qt::Vertical);
    }
}

void CalmLayout::leave()
{
    if (m_on) {
        m_on = false;
        m_window.restoreState(m_usual, m_version);
    }
}

QByteArray CalmLayout::usual() const
{
    return m_on ? m_usual : m_window.saveState(m_version);
}

} // namespace lightcone::window

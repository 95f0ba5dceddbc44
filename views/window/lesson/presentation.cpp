// For a room full of people: the picture, the lesson's text and the legend fill the screen.

#include "views/window/main_window.h"

#include <QMenuBar>
#include <QStatusBar>

namespace lightcone::window {

void MainWindow::present(bool on)
{
    if (on == m_presents) {
        return;
    }
    m_presents = on;
    m_actions["present"]->setChecked(on);
    if (on) {
        hidePanels();
        m_statesBefore = windowState();
        setWindowState(m_statesBefore | Qt::WindowFullScreen);
    } else {
        setWindowState(m_statesBefore);
        showPanels();
    }
    menuBar()->setVisible(!on);
    statusBar()->setVisible(!on && !lesson().isNarrating());
    m_topology->showLegend(false);
    m_lesson->setLarge(on);
    m_calm.size();
}

void MainWindow::hidePanels()
{
    m_panelsBefore = saveState(layoutVersion);
    for (auto* dock : m_docks) {
        if (dock != m_topologyDock) {
            dock->hide();
        }
    }
    m_tools->hide();
    m_topologyDock->show();
}

void MainWindow::showPanels()
{
    m_calm.restore(m_panelsBefore);
}

} // namespace lightcone::window

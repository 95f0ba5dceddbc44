#include "views/window/panels/stepping_panel.h"

#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/stepping/stepping_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/panels/cluster_panel.h"
#include "views/window/panels/panel_set.h"

#include <QKeyEvent>

namespace lightcone::window {

SteppingPanel::SteppingPanel(PanelSet& panels, ClusterPanel& cluster)
    : WindowPanel(panels)
    , m_cluster(cluster)
    , m_view(new panels::stepping::SteppingView(m_shared.theme, m_shared.run, &m_window))
{
    setTab({.id = PanelId::Stepping,
            .area = PanelArea::ColumnOrSide,
            .title = tr("Next"),
            .content = m_view,
            .offered = m_shared.run.stepper().isActive()});
    setCommand({.kind = PanelCommand::Kind::Toggle,
                .id = "showSyncs",
                .text = tr("Disk syncs as choices"),
                .run = [this] {
                    m_shared.run.stepper().setShowsSyncs(m_actions["showSyncs"]->isChecked());
                }});
}

void SteppingPanel::connectTo(WindowCommands& /*commands*/)
{
    connect(&m_shared.run.stepper(), &common::run::ManualStepper::modeChanged, this,
            &SteppingPanel::followMode);
    connect(m_view, &panels::stepping::SteppingView::ruleRequested, &m_cluster,
            &ClusterPanel::showAlgorithm);
    connect(&m_stage, &Stage::arranged, this,
            [this] { m_view->setPresented(m_stage.showsPresentationBar()); });
    m_stage.installEventFilter(this);
    followMode();
}

bool SteppingPanel::isUpToDate() const
{
    return m_shared.run.stepper().isUpToDate();
}

void SteppingPanel::followMode()
{
    const bool isActive = m_shared.run.stepper().isActive();
    m_actions["showSyncs"]->setEnabled(isActive && m_shared.run.stepper().allowed() == nullptr);
    m_actions["showSyncs"]->setChecked(m_shared.run.stepper().showsSyncs());
    m_stage.setChoicesAside(m_shared.run.stepper().allowed() != nullptr);
    if (isActive == m_stage.panel(PanelId::Stepping).offered) {
        return;
    }
    if (!isActive) {
        m_stage.setOffered(PanelId::Stepping, false);
        return;
    }
    m_shared.run.selection().setIsolated(false);
    m_stage.reveal(PanelId::Timeline);
    auto& canvas = m_panels.timeline().canvas();
    canvas.showMessages();
    canvas.chooseSteps(true);
    m_stage.reveal(PanelId::Stepping);
    m_view->setFocus(Qt::OtherFocusReason);
}

/// Handles the keys of manual stepping when the focused picture has ignored them.
bool SteppingPanel::eventFilter(QObject* watched, QEvent* event)
{
    return watched == &m_stage && event->type() == QEvent::KeyPress
        && m_view->handleKey(*static_cast<QKeyEvent*>(event));
}

} // namespace lightcone::window

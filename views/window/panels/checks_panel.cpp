#include "views/window/panels/checks_panel.h"

#include "views/window/commands/commands.h"
#include "views/window/panels/episodes_panel.h"
#include "views/window/parts/program_panels.h"

namespace lightcone::window {

ChecksPanel::ChecksPanel(PanelSet& panels, EpisodesPanel& happened)
    : WindowPanel(panels)
    , m_episodes(happened)
    , m_view(new panels::inspector::ChecksView(m_shared.theme, m_shared.cursor, m_shared.run,
                                               &m_window))
{
    setTab({.id = PanelId::Checks,
            .area = PanelArea::Column,
            .title = tr("Checks"),
            .content = m_view,
            .offered = true});
}

void ChecksPanel::connectTo(WindowCommands& commands)
{
    connect(m_view, &panels::inspector::ChecksView::findingChosen, &commands.programPanels(),
            &ProgramPanels::followFinding);
    connect(m_view, &panels::inspector::ChecksView::countsChanged, this,
            &WindowPanel::countsChanged);
}

/// Updates the tab's title, which shows counts only if some check has not passed.
void ChecksPanel::refreshTab()
{
    const auto& checks = m_view->model();
    m_episodes.view().showChecks(checks.holdingCount(),
                                 checks.decidedCount() - checks.holdingCount(),
                                 checks.count(panels::inspector::CheckModel::State::Suspect));
    const auto counted = tr("Checks %1/%2").arg(checks.holdingCount()).arg(checks.decidedCount());
    m_stage.setTitle(PanelId::Checks,
                     checks.holdingCount() == checks.decidedCount() ? tr("Checks")
                         : checks.uncheckedCount() > 0
                         ? tr("%1, %2?").arg(counted).arg(checks.uncheckedCount())
                         : counted);
}

} // namespace lightcone::window

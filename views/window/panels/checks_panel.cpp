#include "views/window/panels/checks_panel.h"

#include "views/window/commands/commands.h"
#include "views/window/commands/opening/file_commands.h"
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
            .content = m_view});
    setCommand(
        {.kind = PanelCommand::Kind::Show, .id = "checks", .text = tr("Checks"), .run = [this] {
             m_stage.reveal(PanelId::Checks);
         }});
}

void ChecksPanel::connectTo(WindowCommands& commands)
{
    connect(m_view, &panels::inspector::ChecksView::findingChosen, &commands.programPanels(),
            &ProgramPanels::followFinding);
    connect(m_view, &panels::inspector::ChecksView::countsChanged, this,
            &WindowPanel::countsChanged);
    connect(&commands.files(), &FileCommands::aboutToReplaceRun, this,
            [this] { m_stage.setOffered(PanelId::Checks, false); });
}

/// While all checks hold, the link below *What happened* says enough. The tab appears when that
/// link opens it, or with counts when a check has not passed.
void ChecksPanel::refreshTab()
{
    const auto& checks = m_view->model();
    m_episodes.view().showChecks(checks.holdingCount(),
                                 checks.decidedCount() - checks.holdingCount(),
                                 checks.count(panels::inspector::CheckModel::State::Suspect));
    if (checks.holdingCount() != checks.decidedCount()) {
        m_stage.setOffered(PanelId::Checks, true);
    }
    const auto counted = tr("Checks %1/%2").arg(checks.holdingCount()).arg(checks.decidedCount());
    m_stage.setTitle(PanelId::Checks,
                     checks.holdingCount() == checks.decidedCount() ? tr("Checks")
                         : checks.uncheckedCount() > 0
                         ? tr("%1, %2?").arg(counted).arg(checks.uncheckedCount())
                         : counted);
}

} // namespace lightcone::window

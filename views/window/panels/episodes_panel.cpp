#include "views/window/panels/episodes_panel.h"

#include "views/panels/timeline/timeline.h"
#include "views/window/commands/commands.h"
#include "views/window/commands/compare_commands.h"
#include "views/window/commands/experiment_commands.h"
#include "views/window/panels/panel_set.h"

namespace lightcone::window {

EpisodesPanel::EpisodesPanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(new panels::episodes::EpisodeList(
          m_shared.theme, m_shared.run,
          [&panels](EventId act) { return panels.canRerunWithout(act); }, &m_window))
{
    setTab({.id = PanelId::Episodes,
            .area = PanelArea::Column,
            .title = tr("What happened"),
            .content = m_view,
            .offered = true});
}

void EpisodesPanel::connectTo(WindowCommands& commands)
{
    using panels::episodes::EpisodeList;
    connect(m_view, &EpisodeList::messagesOpened, &m_stage, &Stage::openMessages);
    connect(m_view, &EpisodeList::messagesRequested, this, [this](Instant from, Instant to) {
        auto& timeline = m_panels.timeline();
        m_stage.reveal(PanelId::Timeline);
        timeline.showMessages(from, to);
        // The step axis may not fit all messages of the range, so centre on the cursor.
        if (timeline.canvas().showsSteps()) {
            timeline.canvas().centreOn(m_shared.cursor.instant());
        }
    });
    connect(
        m_view, &EpisodeList::whatIfRequested, this,
        [&commands](EventId act) { commands.compare().compareWithoutAct(act); },
        Qt::QueuedConnection);
    connect(m_view, &EpisodeList::mitigationsRequested, this,
            [&commands](const explain::incidents::Incident& incident) {
                commands.experiments().findMitigations(incident);
            });
    connect(m_view, &EpisodeList::copyRequested, m_actions["copyFigure"], &QAction::trigger);
    connect(m_view, &EpisodeList::checksRequested, this,
            [this] { m_stage.reveal(PanelId::Checks); });
}

} // namespace lightcone::window

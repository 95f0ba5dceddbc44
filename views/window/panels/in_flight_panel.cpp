#include "views/window/panels/in_flight_panel.h"

#include "views/common/run/event_formatter.h"

namespace lightcone::window {

InFlightPanel::InFlightPanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(new panels::inspector::PendingEventsView(m_shared.theme, m_shared.cursor, m_shared.run,
                                                      &m_window))
{
    setTab({.id = PanelId::InFlight,
            .area = PanelArea::LowerOrSide,
            .title = tr("In flight"),
            .content = m_view});
    const auto toggle = [this] {
        m_actions["flights"]->isChecked() ? m_stage.reveal(PanelId::InFlight)
                                          : m_stage.setOffered(PanelId::InFlight, false);
    };
    setCommand({.kind = PanelCommand::Kind::Toggle,
                .id = "flights",
                .text = tr("In flight"),
                .run = toggle,
                .isInViewMenu = true});
}

void InFlightPanel::connectTo(WindowCommands& /*commands*/)
{
    connect(&m_stage, &Stage::arranged, this,
            [this] { m_actions["flights"]->setChecked(m_stage.panel(PanelId::InFlight).offered); });
    connect(m_view, &panels::inspector::PendingEventsView::messageCountChanged, this,
            &WindowPanel::countsChanged);
}

/// Updates the tab's title. The count is omitted during playback, where it would change too fast to
/// be read.
void InFlightPanel::refreshTab()
{
    const int messages = m_shared.playback.isPlaying() ? 0 : m_view->model().messageCount();
    m_stage.setTitle(PanelId::InFlight,
                     messages > 0
                         ? tr("In flight %1").arg(common::run::EventFormatter::countText(messages))
                         : tr("In flight"));
}

} // namespace lightcone::window

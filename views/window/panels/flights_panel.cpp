#include "views/window/panels/flights_panel.h"

#include "views/common/run/wording.h"

namespace lightcone::window {

FlightsPanel::FlightsPanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(
          new panels::inspector::Flights(m_shared.theme, m_shared.cursor, m_shared.run, &m_window))
{
    setTab({.id = PanelId::Flights,
            .area = PanelArea::LowerOrSide,
            .title = tr("In flight"),
            .content = m_view});
    const auto toggle = [this] {
        m_actions["flights"]->isChecked() ? m_stage.reveal(PanelId::Flights)
                                          : m_stage.setOffered(PanelId::Flights, false);
    };
    setCommand({.kind = PanelCommand::Kind::Toggle,
                .id = "flights",
                .text = tr("In flight"),
                .run = toggle,
                .isInViewMenu = true});
}

void FlightsPanel::connectTo(WindowCommands& /*commands*/)
{
    connect(&m_stage, &Stage::arranged, this,
            [this] { m_actions["flights"]->setChecked(m_stage.panel(PanelId::Flights).offered); });
    connect(m_view, &panels::inspector::Flights::counted, this, &WindowPanel::countsChanged);
}

/// During playback, the count would change too fast to be read.
void FlightsPanel::refreshTab()
{
    const int messages = m_shared.transport.isPlaying() ? 0 : m_view->model().messages();
    m_stage.setTitle(PanelId::Flights,
                     messages > 0 ? tr("In flight %1").arg(common::run::EventFormatter::count(messages))
                                  : tr("In flight"));
}

} // namespace lightcone::window

#pragma once

#include "views/panels/inspector/checks_view.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

class EpisodesPanel;

/// The checks of the run. Their counts also appear in the list of episodes.
class ChecksPanel final : public WindowPanel
{
    Q_OBJECT

public:
    ChecksPanel(PanelSet& panels, EpisodesPanel& happened);

    void connectTo(WindowCommands& commands) override;
    void refreshTab() override;

private:
    EpisodesPanel& m_episodes;
    panels::inspector::ChecksView* m_view;
};

} // namespace lightcone::window

#pragma once

#include "views/panels/episodes/episode_list.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The list of the run's episodes and incidents.
class EpisodesPanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit EpisodesPanel(PanelSet& panels);

    void connectTo(WindowCommands& commands) override;
    [[nodiscard]] bool isUpToDate() const override { return m_view->isUpToDate(); }

    [[nodiscard]] panels::episodes::EpisodeList& view() const { return *m_view; }

private:
    panels::episodes::EpisodeList* m_view;
};

} // namespace lightcone::window

#pragma once

#include "views/panels/episodes/episode_list.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The list of the run's episodes and incidents.
class HappenedPanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit HappenedPanel(PanelSet& panels);

    void connectTo(WindowCommands& commands) override;
    [[nodiscard]] bool settled() const override { return m_view->settled(); }

    [[nodiscard]] panels::episodes::EpisodeList& view() const { return *m_view; }

private:
    panels::episodes::EpisodeList* m_view;
};

} // namespace lightcone::window

#pragma once

#include "views/window/panels/window_panel.h"

namespace lightcone::panels::stepping {
class SteppingView;
}

namespace lightcone::window {

class ClusterPanel;

/// The list of manual stepping. It has a tab while that mode is on.
class SteppingPanel final : public WindowPanel
{
    Q_OBJECT

public:
    SteppingPanel(PanelSet& panels, ClusterPanel& cluster);

    void connectTo(WindowCommands& commands) override;
    [[nodiscard]] bool isUpToDate() const override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void followMode();

    ClusterPanel& m_cluster;
    panels::stepping::SteppingView* m_view;
};

} // namespace lightcone::window

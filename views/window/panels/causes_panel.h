#pragma once

#include "views/window/panels/window_panel.h"

namespace lightcone::panels::causes {
class ValueHistoryLabel;
}

namespace lightcone::window {

class ClusterPanel;

/// The answers to *As seen by* and *Why this value?*. It has a tab while either question is open.
class CausesPanel final : public WindowPanel
{
    Q_OBJECT

public:
    CausesPanel(PanelSet& panels, ClusterPanel& cluster);

    void connectTo(WindowCommands& commands) override;
    [[nodiscard]] bool isUpToDate() const override;

private:
    [[nodiscard]] bool hasQuestion() const;
    void toggleObserver();
    void showSelectedChain();

    ClusterPanel& m_cluster;
    panels::causes::ValueHistoryLabel* m_history = nullptr;
};

} // namespace lightcone::window

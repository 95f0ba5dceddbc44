#pragma once

#include "views/dialogs/connect/live_nodes_view.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The connections to real nodes. The panel has a tab only in runs with such nodes.
class NodesPanel final : public WindowPanel
{
    Q_OBJECT

public:
    explicit NodesPanel(PanelSet& panels);

    void refreshTab() override;

private:
    dialogs::connect::LiveNodesView* m_view;
};

} // namespace lightcone::window

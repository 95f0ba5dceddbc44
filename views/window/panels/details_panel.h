#pragma once

#include "views/panels/inspector/inspector.h"
#include "views/panels/operations/request_details.h"
#include "views/panels/strip/range_details.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

class ClusterPanel;

/// The details of the selection. The widgets are nested: RequestDetails contains RangeDetails,
/// which contains the Inspector of nodes and messages.
class DetailsPanel final : public WindowPanel
{
    Q_OBJECT

public:
    DetailsPanel(PanelSet& panels, panels::inspector::Inspector& inspector,
                 panels::strip::RangeDetails& range, ClusterPanel& cluster);

    void connectTo(WindowCommands& commands) override;

private:
    void followSelection();
    void connectInspector(WindowCommands& commands);
    void connectRequest(WindowCommands& commands);

    panels::inspector::Inspector& m_inspector;
    ClusterPanel& m_cluster;
    panels::operations::RequestDetails* m_view;
};

} // namespace lightcone::window

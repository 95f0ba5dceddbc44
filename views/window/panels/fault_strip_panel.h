#pragma once

#include "views/panels/strip/fault_strip.h"
#include "views/panels/topology/topology.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The strip of faults. It has no tab: FaultStripPane places itself in the bar.
class FaultStripPanel final : public WindowPanel
{
    Q_OBJECT

public:
    FaultStripPanel(PanelSet& panels, panels::topology::Topology& topology);

    [[nodiscard]] bool isUpToDate() const override { return m_view->isUpToDate(); }

private:
    panels::strip::FaultStrip* m_view = nullptr;
};

} // namespace lightcone::window

#pragma once

#include "engine/scenario/parser/load_tracker.h"
#include "views/common/run/trace_scoped.h"
#include "views/panels/strip/fault_strip.h"
#include "views/panels/topology/topology.h"
#include "views/window/panels/window_panel.h"

namespace lightcone::window {

/// The strip of faults. It has no tab: FaultStripPane places itself below the pictures. The strip
/// appears with the overview, a load or a timed fault, unless the user has chosen otherwise.
class FaultStripPanel final : public WindowPanel
{
    Q_OBJECT

public:
    FaultStripPanel(PanelSet& panels, panels::topology::Topology& topology);

    [[nodiscard]] bool isUpToDate() const override { return m_view->isUpToDate(); }

    void connectTo(WindowCommands&) override;

private:
    /// How far a trace has been searched for loads and faults.
    struct Search
    {
        scenario::parser::LoadTracker loads{};
        EventId last{};
    };

    void beginRun();
    void searchNewEvents();
    void updateVisibility();

    panels::strip::FaultStrip* m_view = nullptr;
    common::run::TraceScoped<Search> m_search{m_shared.run};
    bool m_hasContent = false; ///< true once the run has, or plans, a load or a timed fault
    std::optional<bool> m_userChoice; ///< lasts until another run opens
};

} // namespace lightcone::window

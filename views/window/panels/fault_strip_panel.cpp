#include "views/window/panels/fault_strip_panel.h"

#include "engine/scenario/parser/parser.h"
#include "engine/session/editing/planned_faults.h"
#include "engine/trace/node_conditions.h"
#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/panels/panel_set.h"
#include "views/window/parts/notice_bar.h"
#include "views/window/stage/fault_strip_pane.h"

namespace lightcone::window {

FaultStripPanel::FaultStripPanel(PanelSet& panels, panels::topology::Topology& topology)
    : WindowPanel(panels)
{
    const auto* pane =
        new FaultStripPane(m_shared.theme, m_shared.run, m_stage, panels.timeline().canvas());
    m_view = pane->findChild<panels::strip::FaultStrip*>();
    auto& editor = pane->editor();
    connect(&editor, &panels::strip::FaultEditor::failed, &panels.notice(),
            &NoticeBar::showWarning);
    connect(&editor, &panels::strip::FaultEditor::previewChanged, &topology, [&topology, &editor] {
        const auto preview = editor.preview();
        topology.showPreview(preview ? preview->edited.run.recording.trace : nullptr,
                             preview ? preview->state : nullptr);
    });
    setCommand({.kind = PanelCommand::Kind::Toggle,
                .id = "faultStrip",
                .text = tr("Faults and responses"),
                .run =
                    [this] {
                        m_userChoice = m_actions["faultStrip"]->isChecked();
                        updateVisibility();
                    },
                .isInViewMenu = true});
}

void FaultStripPanel::connectTo(WindowCommands& /*commands*/)
{
    using common::run::RunView;
    const auto& run = m_shared.run;
    connect(&run, &RunView::opened, this, &FaultStripPanel::beginRun);
    connect(&run, &RunView::eventsAppended, this, &FaultStripPanel::searchNewEvents);
    connect(&run, &RunView::selectionChanged, this, &FaultStripPanel::updateVisibility);
    connect(&m_panels.timeline().canvas(), &panels::timeline::Canvas::viewChanged, this,
            &FaultStripPanel::updateVisibility);
    beginRun();
}

void FaultStripPanel::beginRun()
{
    const auto& trace = m_shared.run.trace();
    m_userChoice.reset();
    m_hasContent = m_shared.run.showsRealNodes();
    if (trace) {
        // Logs and histories have no scenario that would declare their load and their faults.
        const auto parsed = scenario::parser::parseScenario(trace->about().scenario);
        m_hasContent = m_hasContent || trace->about().scenario.empty()
            || (parsed && !session::scheduleOf(*parsed).faults.empty());
    }
    searchNewEvents();
}

/// Searches the new events for a load or a fault, which makes the strip visible. Faults during
/// manual stepping are ignored, because they have an order but no meaningful time.
void FaultStripPanel::searchNewEvents()
{
    auto& run = m_shared.run;
    const EventId last(run.eventCount());
    if (!m_hasContent && run.trace() && m_search->last < last) {
        m_search->loads.update(*run.trace(), last);
        m_hasContent = m_search->loads.end().has_value();
        for (auto id = m_search->last.value + 1;
             id <= last.value && !m_hasContent && !run.stepper().isActive(); ++id) {
            m_hasContent = trace::isFaultOrRepair((*run.trace())[EventId(id)].kind);
        }
        m_search->last = last;
    }
    updateVisibility();
}

void FaultStripPanel::updateVisibility()
{
    const bool isNeeded = (m_hasContent && !m_shared.run.stepper().isActive())
        || m_panels.timeline().canvas().showsOverview()
        || m_shared.run.selection().range().has_value();
    const bool isWanted = m_userChoice.value_or(isNeeded);
    m_actions["faultStrip"]->setChecked(isWanted);
    m_stage.setStripWanted(isWanted);
}

} // namespace lightcone::window

#include "views/window/panels/fault_strip_panel.h"

#include "views/panels/timeline/timeline.h"
#include "views/window/lesson/lesson_stage.h"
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
    connect(&panels.lesson(), &LessonStage::narratingChanged, m_view,
            &panels::strip::FaultStrip::setOnlyScrubs);
}

} // namespace lightcone::window

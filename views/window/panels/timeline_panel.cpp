#include "views/window/panels/timeline_panel.h"

#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/timeline/sequence_diagram_view.h"
#include "views/window/commands/commands.h"
#include "views/window/lesson/lesson_stage.h"
#include "views/window/panels/panel_set.h"
#include "views/window/parts/program_panels.h"
#include "views/window/stage/filter_bar.h"

namespace lightcone::window {

TimelinePanel::TimelinePanel(PanelSet& panels)
    : WindowPanel(panels)
    , m_view(
          new panels::timeline::Timeline(m_shared.theme, m_shared.cursor, m_shared.run, &m_window))
{
    setTab({.id = PanelId::Timeline,
            .area = PanelArea::Lower,
            .title = tr("Timeline"),
            .content = m_view,
            .tools = m_view->headerRow(),
            .offered = true});
    setCommand({.kind = PanelCommand::Kind::Toggle,
                .id = "hideFuture",
                .text = tr("Hide previews and future steps"),
                .run =
                    [this] {
                        m_shared.run.stepper().setHidesFuture(m_actions["hideFuture"]->isChecked());
                    },
                .isInViewMenu = true});
}

void TimelinePanel::connectTo(WindowCommands& commands)
{
    const auto* programs = &commands.programPanels();
    const auto* lesson = &m_panels.lesson();
    connect(programs, &ProgramPanels::highlightChanged, m_view,
            &panels::timeline::Timeline::setHighlight);
    connect(lesson, &LessonStage::highlightChanged, this,
            [this, programs](const render::Highlight& highlight) {
                m_view->setHighlight(highlight.empty() ? programs->highlight() : highlight);
            });
    connect(lesson, &LessonStage::eventRequested, this, [this](EventId event) {
        m_stage.reveal(PanelId::Timeline);
        m_shared.playback.goTo(event);
        m_view->canvas().centreOn(m_shared.cursor.instant());
    });

    const auto* stepper = &m_shared.run.stepper();
    const auto checkAction = [this, stepper] {
        m_actions["hideFuture"]->setChecked(stepper->hidesFuture());
    };
    connect(stepper, &common::run::ManualStepper::hidesFutureChanged, this, checkAction);
    checkAction();

    const auto* filter = &m_panels.filter();
    connect(filter, &FilterBar::queryChanged, this,
            [this](const QString& query) { m_view->filterBy(query); });
    connect(filter, &FilterBar::dismissed, m_view, qOverload<>(&QWidget::setFocus));
    connect(m_view, &panels::timeline::Timeline::filterChanged, &m_panels, &PanelSet::adoptFilter);
}

std::vector<dialogs::exports::ExportableView> TimelinePanel::exportViews() const
{
    std::vector<dialogs::exports::ExportableView> views;
    const auto& selection = m_shared.run.selection();
    const auto& canvas = m_view->canvas();
    if (selection.isIsolated()) {
        const auto* diagram = m_view->findChild<panels::timeline::SequenceDiagramView*>();
        views.push_back({tr("Timeline"), [drawing = diagram->drawing()] { return drawing; }});
    } else if (const auto& prepared = canvas.renderedTimeline()) {
        views.push_back({tr("Timeline"), [prepared] { return prepared->drawing; }});
    }
    return views;
}

} // namespace lightcone::window

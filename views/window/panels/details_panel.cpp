#include "views/window/panels/details_panel.h"

#include "views/panels/inspector/explanation_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/commands/commands.h"
#include "views/window/commands/compare_commands.h"
#include "views/window/commands/run_commands.h"
#include "views/window/lesson/lesson_stage.h"
#include "views/window/panels/cluster_panel.h"
#include "views/window/panels/panel_set.h"
#include "views/window/stage/details_revealer.h"
#include "views/window/stage/filter_bar.h"

#include <chrono>
#include <utility>

namespace lightcone::window {

DetailsPanel::DetailsPanel(PanelSet& panels, panels::inspector::Inspector& inspector,
                           panels::strip::RangeDetails& range, ClusterPanel& cluster)
    : WindowPanel(panels)
    , m_inspector(inspector)
    , m_cluster(cluster)
    , m_view(new panels::operations::RequestDetails(
          m_shared.theme, m_shared.run, range,
          [&panels](EventId act) { return panels.canRerunWithout(act); }, &m_window))
{
    setTab({.id = PanelId::Details,
            .area = PanelArea::ColumnOrAside,
            .title = tr("Details"),
            .content = m_view,
            .offered = true});
}

void DetailsPanel::connectTo(WindowCommands& commands)
{
    followSelection();
    connectInspector(commands);
    connectRequest(commands);
}

/// Brings the panel to the front when the user selects something in a picture, and sends it back
/// when the selection ends.
void DetailsPanel::followSelection()
{
    auto& run = m_shared.run;
    auto* watch = new DetailsRevealer(m_stage, run);
    watch->watch(m_cluster.view());
    watch->watch(m_cluster.board());
    watch->watch(m_panels.timeline().canvas());
    connect(&run, &common::run::RunView::selectionChanged, this,
            [this, &run, had = false]() mutable {
                const auto& selection = run.selection();
                const bool has =
                    selection.request() || (selection.range() && selection.incident() == nullptr);
                if (std::exchange(had, has) && !has) {
                    m_stage.sendBack(PanelId::Details);
                }
            });
}

void DetailsPanel::connectInspector(WindowCommands& commands)
{
    using panels::inspector::ExplanationView;
    using panels::inspector::Inspector;
    connect(&m_panels.lesson(), &LessonStage::statesHiddenChanged, &m_inspector,
            &Inspector::setStatesHidden);
    connect(&m_shared.playback, &common::run::PlaybackController::changed, this,
            [this] { m_inspector.setPlaying(m_shared.playback.isPlaying()); });
    connect(m_inspector.findChild<ExplanationView*>(), &ExplanationView::ruleRequested, &m_cluster,
            &ClusterPanel::showAlgorithm);
    connect(&m_inspector, &Inspector::runUntilRequested, &commands.runCommands(),
            &RunCommands::askUntil);
    connect(&m_inspector, &Inspector::allFieldsChanged, this,
            [this](bool all) { m_shared.settings.setAllFields(all); });
}

void DetailsPanel::connectRequest(WindowCommands& commands)
{
    using panels::operations::RequestDetails;
    connect(m_view, &RequestDetails::faultRequested, this, [this](EventId event) {
        using namespace std::chrono_literals;
        const auto at = m_shared.run.timeOf(event);
        m_shared.playback.goTo(trace::eventAt(*m_shared.run.trace(), at));
        m_stage.openMessages();
        m_panels.timeline().showMessages(at - 25ms, at + 300ms);
    });
    connect(m_view, &RequestDetails::whatIfRequested, this,
            [&commands](EventId act) { commands.compare().compareWithoutAct(act); });
    connect(m_view, &RequestDetails::copyRequested, this,
            [this] { m_actions["copyFigure"]->trigger(); });
    connect(m_view, &RequestDetails::eventsRequested, this, [this](const QString& query) {
        m_panels.filter().setQuery(query);
        m_stage.reveal(PanelId::Events);
    });
}

} // namespace lightcone::window

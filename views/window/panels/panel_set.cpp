#include "views/window/panels/panel_set.h"

#include "engine/trace/capabilities.h"
#include "views/common/run/selection.h"
#include "views/common/run/stepping/manual_stepper.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"
#include "views/window/commands/commands.h"
#include "views/window/commands/compare_commands.h"
#include "views/window/lesson/lesson_stage.h"
#include "views/window/parts/log_panels.h"
#include "views/window/parts/request_field.h"
#include "views/window/stage/controls/client_controls.h"
#include "views/window/stage/controls/run_clock.h"
#include "views/window/stage/controls/run_controls.h"
#include "views/window/stage/filter_bar.h"
#include "views/window/stage/presentation_bar.h"
#include "views/window/stage/run_heading.h"
#include "views/window/stage/run_status.h"
#include "views/window/stage/selection_breadcrumb.h"

#include <QBoxLayout>

#include <algorithm>
#include <iterator>
#include <map>

namespace lightcone::window {

namespace {

/// Returns false for a history of clients, and for logs whose nodes have no state to show.
bool hasCluster(const trace::RunInfo& about)
{
    const bool hasStates = about.card.state && !about.card.state->fields.empty();
    return !about.members.empty() && (hasStates || !trace::capabilitiesOf(about).readsLines);
}

} // namespace

PanelSet::PanelSet(const WindowContext& shared, ActionRegistry& actions, Stage& stage)
    : QObject(stage.window())
    , m_shared(shared)
    , m_actions(actions)
    , m_stage(stage)
{
    registerPanels();
    addTabs();
    stage.addFilter(*m_filter);
    m_logPanels = new LogPanels(shared, stage, *m_timeline);
    stage.resetForRun();
    connectStage();
}

void PanelSet::connectStage()
{
    using common::run::RunView;
    using panels::topology::Topology;
    auto& run = m_shared.run;
    const auto followRun = [this, &run] {
        m_stage.setHasCluster(!run.trace() || hasCluster(run.trace()->about()));
    };
    followRun();
    connect(&run, &RunView::opened, this, followRun);
    // Queued, because a new selection first clears the previous one.
    connect(
        &run, &RunView::selectionChanged, this,
        [this, &run] {
            if (!run.selection().innerRange()) {
                m_stage.closeMessages();
            }
        },
        Qt::QueuedConnection);
    connect(&run.stepper(), &common::run::ManualStepper::modeChanged, &m_stage,
            &Stage::closeMessages);
    connect(m_topology, &Topology::nodesShareChanged, this,
            [this] { m_stage.storeNodesShare(m_topology->nodesShare()); });
    connect(&m_stage, &Stage::arranged, this, [this] {
        const QSignalBlocker quiet(m_topology);
        m_topology->setNodesShare(m_stage.nodesShare());
        // F9 enlarges the picture that has the focus.
        const auto* focused = m_stage.window()->focusWidget();
        const bool fills = m_stage.isPanelMaximized(PanelId::Cluster);
        m_topology->showParts(fills && focused == &m_topology->board()
                                  ? Topology::VisibleParts::Board
                                  : fills && focused == m_topology ? Topology::VisibleParts::Nodes
                                                                   : Topology::VisibleParts::Both);
    });
}

/// Adds the panels to the stage in tab order, not in the order of their registration.
void PanelSet::addTabs()
{
    std::map<PanelId, StagePanel> tabs;
    for (const auto* panel : m_panels) {
        if (const auto& tab = panel->tab()) {
            tabs.emplace(tab->id, *tab);
        }
    }
    for (const auto& [id, tab] : tabs) {
        m_stage.add(tab);
    }
}

void PanelSet::addCommands(PanelCommand::Kind kind)
{
    for (const auto* panel : m_panels) {
        if (const auto& command = panel->command(); command && command->kind == kind) {
            const auto run = [this, panel, kind, command = command->run] {
                command();
                if (const auto& tab = panel->tab(); tab && kind != PanelCommand::Kind::Toggle) {
                    m_stage.focusPanel(tab->id);
                }
            };
            m_actions.add(command->id, command->text, command->keys, run)
                ->setCheckable(kind == PanelCommand::Kind::Toggle);
        }
    }
}

QStringList PanelSet::menuEntries(PanelCommand::Kind kind) const
{
    QStringList ids;
    for (const auto* panel : m_panels) {
        if (const auto& command = panel->command();
            command && command->kind == kind && command->isInViewMenu) {
            ids << command->id;
        }
    }
    return ids;
}

void PanelSet::buildControls()
{
    auto* window = m_stage.window();
    auto* heading = new RunHeading(m_shared.run, m_actions, window);
    auto* path = new SelectionBreadcrumb(m_shared.theme, m_shared.run, *m_actions["back"], window);
    m_requestField = new RequestField(m_shared, window);
    m_status = new RunStatus(m_shared, window);
    m_stage.setColumnWidgets({heading, path}, {m_requestField, m_status});

    auto* clients = new ClientControls(m_shared, m_actions, window);
    m_topology->addToToolbar(clients);
    connect(m_lesson, &LessonStage::narratingChanged, clients, &ClientControls::setLesson);
    connect(clients, &ClientControls::requestSent, m_status, &RunStatus::trackRequest);
    connect(m_requestField, &RequestField::requestSent, m_status, &RunStatus::trackRequest);

    auto* transport = new RunControls(m_shared, m_actions, window);
    auto* clock = new RunClock(m_shared, window);
    m_stage.setBarEnds(*transport, *clock);
    // Going on with the run gives the cluster its height back, even if an episode stays selected.
    connect(&m_shared.playback, &common::run::PlaybackController::started, &m_stage,
            &Stage::closeMessages);
    connect(m_actions["toEnd"], &QAction::triggered, &m_stage, &Stage::closeMessages);
    connect(clock, &RunClock::endRequested, &m_stage, &Stage::closeMessages);
    auto* title = new PresentationBar(m_shared, m_actions, &m_stage);
    m_stage.setPresentationBar(*title);
    connect(m_lesson, &LessonStage::narratingChanged, title, &PresentationBar::setLesson);

    // A presentation has neither the column nor the tab rows, so it shows their fields on demand.
    connect(m_actions["filter"], &QAction::triggered, this, [this] {
        m_stage.setFinding(true);
        m_filter->focusField();
    });
    connect(m_filter, &FilterBar::dismissed, this, [this] { m_stage.setFinding(false); });
    auto* column = static_cast<QBoxLayout*>(m_status->parentWidget()->layout());
    connect(&m_stage, &Stage::arranged, this, [this, column] {
        auto& rows = m_stage.isPresenting() ? m_stage.banners() : *column;
        if (rows.indexOf(m_requestField) < 0) {
            rows.insertWidget(rows.indexOf(m_status), m_requestField);
            m_requestField->hide();
        }
    });
}

void PanelSet::connectTo(WindowCommands& commands)
{
    m_commands = &commands;
    for (auto* panel : m_panels) {
        panel->connectTo(commands);
        connect(panel, &WindowPanel::countsChanged, this, &PanelSet::refreshTabs);
    }
    connect(&m_shared.playback, &common::run::PlaybackController::changed, this,
            &PanelSet::refreshTabs);
    connect(&m_shared.run, &common::run::RunView::changed, this, &PanelSet::refreshTabs);
}

void PanelSet::refreshTabs()
{
    for (auto* panel : m_panels) {
        panel->refreshTab();
    }
}

void PanelSet::refreshLibrary()
{
    for (auto* panel : m_panels) {
        panel->refreshLibrary();
    }
}

void PanelSet::setPath(const QString& path)
{
    for (auto* panel : m_panels) {
        panel->setPath(path);
    }
}

bool PanelSet::isUpToDate() const
{
    return std::ranges::all_of(m_panels, &WindowPanel::isUpToDate)
        && m_logPanels->digester().isUpToDate();
}

std::vector<dialogs::exports::ExportableView> PanelSet::exportViews() const
{
    std::vector<dialogs::exports::ExportableView> views;
    for (const auto* panel : m_panels) {
        std::ranges::move(panel->exportViews(), std::back_inserter(views));
    }
    return views;
}

std::vector<dialogs::exports::ExportOffer> PanelSet::exportOffers() const
{
    std::vector<dialogs::exports::ExportOffer> offers;
    for (const auto* panel : m_panels) {
        std::ranges::move(panel->exportOffers(), std::back_inserter(offers));
    }
    return offers;
}

void PanelSet::adoptFilter(const QString& query)
{
    if (query != m_filter->query()) {
        m_filter->setQuery(query);
    }
}

bool PanelSet::canRerunWithout(EventId act) const
{
    return m_commands != nullptr && m_commands->compare().whyNoWhatIf(act).isEmpty();
}

} // namespace lightcone::window

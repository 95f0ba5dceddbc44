// The views of the main window, their places on the stage, and what connects them.

#include "engine/scenario/parser/scenario.h"
#include "engine/trace/capabilities.h"
#include "views/common/run/wording.h"
#include "views/panels/episodes/episode_list.h"
#include "views/panels/inspector/account_view.h"
#include "views/panels/inspector/code_dialog.h"
#include "views/panels/operations/request_details.h"
#include "views/panels/strip/range_details.h"
#include "views/panels/topology/board_view.h"
#include "views/window/commands/experiment_commands.h"
#include "views/window/main_window.h"
#include "views/window/parts/log_panels.h"
#include "views/window/stage/controls.h"
#include "views/window/stage/filter_bar.h"
#include "views/window/stage/picture_corners.h"
#include "views/window/stage/run_heading.h"
#include "views/window/stage/selection_path.h"
#include "views/window/stage/selection_watch.h"
#include "views/window/stage/strip_pane.h"

#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

namespace lightcone::window {

void MainWindow::buildPanels()
{
    auto& theme = m_shared.theme;
    auto& cursor = m_shared.cursor;
    auto& run = m_shared.run;

    m_pages = new QStackedWidget(this);
    m_stage = new Stage(theme, m_pages);
    m_pages->addWidget(m_stage);
    setCentralWidget(m_pages);
    connect(&run, &common::run::RunView::opened, m_stage, &Stage::startOver);

    const auto canUndo = [this](EventId act) {
        return m_compare != nullptr && m_compare->whyNoWhatIf(act).isEmpty();
    };
    m_happened = new panels::episodes::EpisodeList(theme, run, canUndo, this);

    m_library = new panels::library::Library(theme, this);
    m_topology = new panels::topology::Topology(theme, cursor, run, this);
    m_timeline = new panels::timeline::Timeline(theme, cursor, run, this);
    m_timeline->hideFilter();
    m_filter = new FilterBar(theme, run, this);
    m_inspector = new panels::inspector::Inspector(theme, cursor, run, this);
    m_inspector->showAllFields(m_shared.settings.allFields());
    m_flights = new panels::inspector::Flights(theme, cursor, run, this);
    m_checks = new panels::inspector::Checks(theme, cursor, run, this);
    m_events = new panels::events::Events(theme, cursor, run, this);
    m_operations = new panels::operations::Operations(theme, run, this);
    m_charts = new panels::charts::Charts(theme, cursor, run, this);
    m_charts->choose(m_shared.settings.charts());
    m_nodes = new dialogs::connect::Nodes(theme, run, this);
    m_notice = new Notice(theme, this);
    m_lesson = new LessonStage(m_shared, *m_topology, *m_notice, *m_stage);
    new PictureCorners(theme, *m_stage, *m_topology);
    auto* range = new panels::strip::RangeDetails(theme, run, *m_inspector, this);
    auto& editor = (new StripPane(theme, run, *m_stage, m_timeline->canvas()))->editor();
    connect(&editor, &panels::strip::FaultEditor::failed, this, &MainWindow::warn);
    connect(&editor, &panels::strip::FaultEditor::previewChanged, m_topology, [this, &editor] {
        const auto preview = editor.preview();
        m_topology->showPreview(preview ? preview->edited.run.recording.trace : nullptr,
                                preview ? preview->state : nullptr);
    });

    m_stage->add(PanelId::Happened, tr("What happened"), m_happened);
    m_stage->add(PanelId::Details, tr("Details"),
                 new panels::operations::RequestDetails(theme, run, *range, canUndo, this));
    m_stage->add(PanelId::Checks, tr("Checks"), m_checks);
    m_stage->add(PanelId::Library, tr("Library"), m_library);
    m_stage->add(PanelId::Cluster, tr("Topology"), m_lesson);
    m_stage->add(PanelId::Timeline, tr("Timeline"), m_timeline, m_timeline->head());
    m_stage->add(PanelId::Events, tr("Events"), m_events);
    m_stage->add(PanelId::Requests, tr("Requests"), m_operations);
    m_stage->add(PanelId::Charts, tr("Charts"), m_charts);
    m_stage->add(PanelId::Nodes, tr("Nodes"), m_nodes);
    m_stage->add(PanelId::Flights, tr("In flight"), m_flights);
    m_stage->addFilter(m_filter->button(), *m_filter);
    m_logPanels = new LogPanels(m_shared, *m_stage, *m_timeline);
    m_stage->startOver();
}

/// Needs the actions.
void MainWindow::frameColumn()
{
    QList<QAction*> ofBranches;
    for (const auto* id : {"fork", "compare", "renameBranch", "removeBranch"}) {
        ofBranches << m_actions[id];
    }
    m_controls = new Controls(m_shared, m_actions, this);
    m_stage->frameColumn(*new RunHeading(m_shared.run, ofBranches, this),
                         *new SelectionPath(m_shared.theme, m_shared.run, *m_actions["back"], this),
                         *m_controls);
}

/// A lesson that sends requests, or picks messages by hand, shows the tools for that.
void MainWindow::showToolsOfLesson()
{
    const auto& trace = m_shared.run.trace();
    const bool isLesson =
        trace && m_lesson->player().hasTexts() && !trace::capabilitiesOf(trace->about()).readsLines;
    bool sends = false;
    bool picks = false;
    if (const auto parsed =
            scenario::parser::parseScenario(isLesson ? m_lesson->player().scenario() : "")) {
        for (const auto& line : parsed->lines) {
            const auto* act = std::get_if<faults::actions::Act>(&line.statement);
            sends = sends || std::get_if<faults::actions::Request>(act) != nullptr;
            picks = picks || std::get_if<faults::actions::MessageAction>(act) != nullptr;
        }
    }
    m_controls->showRequestRow(sends);
    m_stage->setOffered(PanelId::Flights, picks);
    m_stage->setNarrated(isLesson);
}

void MainWindow::leaveSelection()
{
    auto& selection = m_shared.run.selection();
    lesson().isNarrating() ? selection.clear() : selection.leave(); // a lesson owns the cursor
}

void MainWindow::connectPanels()
{
    auto* selection = new SelectionWatch(*m_stage, m_shared.run);
    selection->watch(*m_topology);
    selection->watch(*m_topology->findChild<panels::topology::BoardView*>());
    selection->watch(m_timeline->canvas());
    connectRequest();

    // The banner of a remark goes when an edit has removed its cause.
    connect(&m_shared.run, &common::run::RunView::changed, this,
            [this, told = std::string()]() mutable {
                const auto& remarks = m_shared.run.snapshot().remarks;
                const auto before = std::exchange(told, remarks.empty() ? "" : remarks.back().text);
                if (before != told && !before.empty() && m_shared.run.trace()) {
                    m_notice->withdraw(
                        common::run::Wording::said(m_shared.run.trace()->about(), before));
                }
            });
    connect(m_stage, &Stage::columnWanted, this, [this] { m_lesson->tell(false); });
    connect(m_stage, &Stage::arranged, this, [this] {
        m_actions["flights"]->setChecked(m_stage->panel(PanelId::Flights).offered);
        m_actions["beside"]->setChecked(m_stage->isSplit());
        m_actions["beside"]->setEnabled(!lesson().isNarrating());
    });
    // The library has a tab only while it is in use.
    connect(
        m_stage, &Stage::arranged, this,
        [this] { m_stage->setOffered(PanelId::Library, m_stage->isInFront(PanelId::Library)); },
        Qt::QueuedConnection);

    connect(m_happened, &panels::episodes::EpisodeList::messagesWanted, this,
            [this](Instant from, Instant to) {
                reveal(PanelId::Timeline);
                m_timeline->showMessages(from, to);
                if (m_timeline->canvas().showsSteps()) { // not all of them may fit
                    m_timeline->canvas().centreOn(m_shared.cursor.instant());
                }
            });
    connect(
        m_happened, &panels::episodes::EpisodeList::whatIfWanted, this,
        [this](EventId act) { m_compare->whatIfNot(act); }, Qt::QueuedConnection);
    connect(m_happened, &panels::episodes::EpisodeList::remediesWanted, this,
            [this](const explain::incidents::Incident& incident) {
                m_experiments->findRemedies(incident);
            });
    connect(m_happened, &panels::episodes::EpisodeList::copyWanted, m_actions["copyFigure"],
            &QAction::trigger);
    connect(m_happened, &panels::episodes::EpisodeList::checksWanted, this,
            [this] { reveal(PanelId::Checks); });
    connect(m_library, &panels::library::Library::groupChosen, this,
            [this](const QString& id) { m_shared.settings.followedPath = id; });
    connect(m_library, &panels::library::Library::chosen, m_files, &FileCommands::open);
    connectAlgorithm();
    connect(m_inspector, &panels::inspector::Inspector::untilAsked, this, &MainWindow::askUntil);
    connect(m_inspector, &panels::inspector::Inspector::allFieldsChanged, this,
            [this](bool all) { m_shared.settings.setAllFields(all); });
    connect(m_charts, &panels::charts::Charts::told, this, &MainWindow::tell);
    connect(m_charts, &panels::charts::Charts::exportWanted, this, &MainWindow::askExportOfChart);
    connect(m_charts, &panels::charts::Charts::chosenChanged, this,
            [this] { m_shared.settings.setCharts(m_charts->chosen()); });
    connect(&m_timeline->canvas(), &panels::timeline::Canvas::shownChanged, m_charts, [this] {
        const auto& scale = m_timeline->canvas().scale();
        m_charts->setTimeline(scale.first, scale.last());
    });

    connect(m_flights, &panels::inspector::Flights::counted, this, &MainWindow::showCounts);
    connect(m_checks, &panels::inspector::Checks::counted, this, &MainWindow::showCounts);
    connect(&m_shared.transport, &common::run::Transport::changed, this, &MainWindow::showCounts);
    connect(&m_shared.run, &common::run::RunView::changed, this, &MainWindow::showCounts);
}

void MainWindow::connectAlgorithm()
{
    using panels::topology::BoardView;
    auto* board = m_topology->findChild<BoardView*>();
    connect(m_inspector->findChild<panels::inspector::AccountView*>(),
            &panels::inspector::AccountView::ruleWanted, this, &MainWindow::showAlgorithm);
    connect(
        board, &BoardView::stepChosen, this, [this] { m_stage->bringForward(PanelId::Details); },
        Qt::QueuedConnection);
    connect(&m_shared.transport, &common::run::Transport::changed, this, [this, board] {
        board->setPlaying(m_shared.transport.isPlaying());
        m_inspector->setPlaying(m_shared.transport.isPlaying());
    });
    connect(m_actions["step"], &QAction::triggered, this,
            [this] { m_shared.cursor.setMessage({}); });
    connect(board, &BoardView::mistakeWanted, m_compare, &CompareCommands::breakRule);
    connect(board, &BoardView::codeWanted, this, [this](const node::RuleCard& rule) {
        const auto& about = m_shared.run.trace()->about();
        const std::filesystem::path manual = m_shared.services.manual.toStdString();
        auto places = session::codeOfRule(
            session::codeFolderOf(manual.parent_path(), about.card.id), rule.name);
        if (places.empty()) {
            tell(tr("The code of this rule is not on this machine."));
            return;
        }
        (new panels::inspector::CodeDialog(
             m_shared.theme, common::run::Wording::said(about, rule.text), std::move(places), this))
            ->show();
    });
}

void MainWindow::showAlgorithm(const QString& rule)
{
    auto* board = m_topology->findChild<panels::topology::BoardView*>();
    reveal(PanelId::Cluster);
    if (board->showAlgorithm(rule) && board->isHidden()) {
        m_stage->fill(PanelId::Cluster); // a small window has no other room for a board
    }
    if (board->showAlgorithm(rule)) {
        board->setFocus(Qt::TabFocusReason);
    } else {
        tell(tr("This run shows no algorithm here."));
    }
}

void MainWindow::connectRequest()
{
    using panels::operations::RequestDetails;
    auto& run = m_shared.run;
    const auto* details = findChild<RequestDetails*>();
    connect(&run, &common::run::RunView::requestPicked, this, [this] {
        if (!lesson().isNarrating()) { // that would end the lesson
            reveal(PanelId::Details);
        }
        reveal(PanelId::Timeline);
        if (!m_operations->isVisible()) {
            m_timeline->setFocus();
        }
    });
    connect(m_stage, &Stage::backWanted, this, &MainWindow::leaveSelection);
    connect(&run, &common::run::RunView::selectionChanged, this,
            [this, &run, had = false]() mutable {
                const auto& selection = run.selection();
                const bool has =
                    selection.request() || (selection.range() && selection.incident() == nullptr);
                if (std::exchange(had, has) && !has) {
                    m_stage->sendBack(PanelId::Details);
                }
            });
    connect(details, &RequestDetails::faultWanted, this, [this, &run](EventId event) {
        using namespace std::chrono_literals;
        const auto at = run.timeOf(event);
        m_shared.transport.goTo(trace::eventAt(*run.trace(), at));
        reveal(PanelId::Timeline);
        m_timeline->showMessages(at - 25ms, at + 300ms);
    });
    connect(details, &RequestDetails::whatIfWanted, this,
            [this](EventId act) { m_compare->whatIfNot(act); });
    connect(details, &RequestDetails::copyWanted, this,
            [this] { m_actions["copyFigure"]->trigger(); });
    connect(details, &RequestDetails::eventsWanted, this, [this](const QString& query) {
        m_filter->setQuery(query);
        reveal(PanelId::Events);
    });
}

/// One filter serves the timeline, the events and the requests.
void MainWindow::connectFilter()
{
    connect(m_filter, &FilterBar::changed, this, [this](const QString& query) {
        m_timeline->filterBy(query);
        m_events->filterBy(query);
        m_operations->filterBy(query);
    });
    connect(m_filter, &FilterBar::dismissed, m_timeline, qOverload<>(&QWidget::setFocus));
    const auto adopt = [this](const QString& query) {
        if (query != m_filter->query()) {
            m_filter->setQuery(query);
        }
    };
    connect(m_timeline, &panels::timeline::Timeline::filtered, this, adopt);
    connect(m_events, &panels::events::Events::filterWanted, this, adopt);
    // An operation's name means nothing in another run.
    connect(m_files, &FileCommands::replacing, this, [this] {
        if (m_filter->query().startsWith(QStringLiteral("operation =="))) {
            m_filter->setQuery({});
        }
    });
    connect(m_charts, &panels::charts::Charts::percentileChosen, this, [this](double percentile) {
        m_filter->setQuery({});
        showOperations();
        m_operations->showSlowest(percentile);
    });
}

void MainWindow::showOperations()
{
    reveal(PanelId::Requests);
    m_operations->setFocus();
}

/// A tab has a number only where it tells something, and stands still long enough to be read.
void MainWindow::showCounts()
{
    const int messages = m_shared.transport.isPlaying() ? 0 : m_flights->model().messages();
    m_stage->setTitle(PanelId::Flights,
                      messages > 0 ? tr("In flight %1").arg(common::run::Wording::count(messages))
                                   : tr("In flight"));

    const auto& checks = m_checks->model();
    m_happened->showChecks(checks.held(), checks.settled() - checks.held(),
                           checks.count(panels::inspector::CheckModel::State::Suspect));
    const auto counted = tr("Checks %1/%2").arg(checks.held()).arg(checks.settled());
    m_stage->setTitle(PanelId::Checks,
                      checks.held() == checks.settled() ? tr("Checks")
                          : checks.notJudged() > 0
                          ? tr("%1, %2?").arg(counted).arg(checks.notJudged())
                          : counted);

    const auto& nodes = m_nodes->model();
    m_stage->setOffered(PanelId::Nodes, nodes.rowCount() > 0);
    m_stage->setTitle(PanelId::Nodes,
                      tr("Nodes %1/%2").arg(nodes.connected()).arg(nodes.rowCount()));
}

} // namespace lightcone::window

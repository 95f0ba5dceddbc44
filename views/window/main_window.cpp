#include "views/window/main_window.h"

#include "views/common/run/files/file_set.h"
#include "views/common/run/selection.h"
#include "views/common/run/wording.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/screen_fit.h"
#include "views/pages/compare/compare_page.h"
#include "views/panels/charts/panel.h"
#include "views/panels/charts/topic.h"
#include "views/panels/strip/fault_strip.h"
#include "views/panels/timeline/strand_view.h"
#include "views/window/commands/experiment_commands.h"
#include "views/window/commands/figure_commands.h"
#include "views/window/commands/program_commands.h"
#include "views/window/commands/scenario_commands.h"
#include "views/window/commands/text_commands.h"
#include "views/window/commands/timeline_commands.h"
#include "views/window/lesson/narration.h"
#include "views/window/parts/first_size.h"
#include "views/window/parts/focus_scroller.h"
#include "views/window/parts/log_panels.h"
#include "views/window/parts/program_panels.h"
#include "views/window/parts/space_key.h"
#include "views/window/stage/controls.h"
#include "views/window/stage/filter_bar.h"

#include <QCloseEvent>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QMenuBar>
#include <QMimeData>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTimer>

namespace lightcone::window {

using common::run::Wording;

MainWindow::MainWindow(const WindowContext& shared, QWidget* parent)
    : QMainWindow(parent)
    , m_shared(shared)
    , m_actions(shared.theme, *this)

{
    setObjectName(QStringLiteral("lightcone"));
    setWindowTitle(QStringLiteral("Lightcone"));
    setWindowIcon(QIcon(QStringLiteral(":/icons/lightcone.svg")));
    setAcceptDrops(true);

    buildPanels();
    addCommands();
    addViewActions();
    addHelpActions();
    buildMenus();
    frameColumn();
    connectRun();
    connectPanels();
    connectFilter();
    connectTopology();
    new SpaceKey(this);
    new FocusScroller(this);
    new dialogs::general::ScreenFit(this);

    takeFirstSize(*this, m_shared.settings.geometry());
    m_stage->restore(m_shared.settings.layout());
    m_logPanels->place();
    showLibrary();
    showCounts();
    showTitle();
    refreshActions();
    m_timeline->setFocus();
}

MainWindow::~MainWindow()
{
    delete m_comparison; // while the members are there that hear of it
}

void MainWindow::takeOver(MainWindow& old, bool isRescaled)
{
    old.rememberLayout();
    m_cluster = old.m_cluster;
    m_files->takeOver(*old.m_files);
    restoreGeometry(m_shared.settings.geometry());
    if (isRescaled) {
        keepOnScreen(*this);
    }
    m_logs->takeOver(*old.m_logs);
    m_stage->takeOver(*old.m_stage);
    m_filter->setQuery(old.m_filter->query());
    showTitle();
    refreshActions();
    show();
    m_lesson->takeOver(*old.m_lesson);
    if (old.m_timeline->canvas().showsOverview()) {
        m_timeline->canvas().showOverview();
    }
    findChild<ScenarioCommands*>()->takeOver(*old.findChild<ScenarioCommands*>());
    m_experiments->takeOver(*old.m_experiments);
    if (old.startPage().isShown()) {
        startPage().show();
    }
}

void MainWindow::addCommands()
{
    m_files = new FileCommands(m_shared, m_actions, *this);
    m_actions.add("export", tr("&Export…"),
                  // Text fields use Ctrl+E to go to the end.
                  {Qt::CTRL | Qt::SHIFT | Qt::Key_E, Qt::CTRL | Qt::Key_E},
                  [this] { askExport(); });
    m_logs = new LogCommands(m_shared, m_actions, *m_files, m_logPanels->digester(), *this);
    m_logPanels->connectTo(*m_logs, *m_files, m_actions);
    connect(new FigureCommands(m_shared, m_actions, *this, *m_operations), &FigureCommands::told,
            this, &MainWindow::tell);
    new TextCommands(m_shared, m_actions, *m_files);
    m_actions.add("quit", tr("&Quit"), {QKeySequence::Quit}, [this] { close(); });
    m_live = new LiveCommands(m_shared, m_actions, *m_files, *this);
    auto* programs = new ProgramCommands(m_shared, m_actions, *m_files, *m_notice, *this);
    connect(programs, &ProgramCommands::judged, this,
            [this] { m_stage->bringForward(PanelId::Checks); });
    m_programs = new ProgramPanels(m_shared, m_actions, *programs, *this, *m_stage);
    connect(m_programs, &ProgramPanels::litChanged, m_timeline,
            &panels::timeline::Timeline::setLit);
    connect(m_checks, &panels::inspector::Checks::findingChosen, m_programs,
            &ProgramPanels::followFinding);
    m_start = new StartCommands(m_shared, m_actions, *m_files, *this);
    connect(m_start, &StartCommands::challengeWanted, programs, &ProgramCommands::askChallenge);
    addRunActions();
    m_faults = new FaultCommands(m_shared, m_actions, *this);
    connect(m_faults, &FaultCommands::told, this, &MainWindow::tell);
    // Queued, because the same change of the run withdraws the sentence of the undo before.
    connect(m_faults, &FaultCommands::undone, this, &MainWindow::tellUntilChanged,
            Qt::QueuedConnection);
    addTimelineActions();
    connect(new TimelineCommands(m_shared, m_actions, m_timeline->canvas()),
            &TimelineCommands::told, this, &MainWindow::tell);
    m_compare = new CompareCommands(m_shared, m_actions, *m_files, *this);
    connect(m_compare, &CompareCommands::comparisonOpened, this, &MainWindow::showComparison);
    m_experiments = new ExperimentCommands(m_shared, m_actions, *m_files, *this);
    connect(m_experiments, &ExperimentCommands::pageOpened, this, &MainWindow::showComparison);
    connect(m_experiments, &ExperimentCommands::closedWithoutRun, m_start, &StartCommands::show);
    connect(m_experiments, &ExperimentCommands::enteringRun, this, [this] {
        m_lesson->tell(false);
        m_timeline->showOverview();
    });
    connect(m_experiments, &ExperimentCommands::told, this, &MainWindow::tell);
    m_lesson->offer(*m_actions["breakIt"]);
    connect(m_files, &FileCommands::pathChanged, this, &MainWindow::showPath);
    connect(m_files, &FileCommands::saved, this, &MainWindow::showTitle);
    connect(m_files, &FileCommands::replacing, this, [this] {
        m_lastProblem.clear();
        m_remarks = 0;
        m_cluster.clear();
        m_stage->setOffered(PanelId::Library, false);
        delete m_comparison;
        m_timeline->setFocus(); // a hidden button of the start page would keep the keys
    });
    connect(m_files, &FileCommands::openingChanged, this,
            [this] { m_controls->status().setOpening(m_files->isOpening()); });
    connect(m_files, &FileCommands::recentChanged, this, &MainWindow::showLibrary);
    connect(m_files, &FileCommands::told, this, &MainWindow::tellUntilChanged);
    connect(m_files, &FileCommands::opened, this, [this] {
        m_timeline->setFocus(); // so that Space starts playing
        const auto event = m_shared.run.snapshot().opensAt;
        if (m_logPanels->areShown()) {
            refreshActions();
        } else if (!event) {
            m_lesson->begin();
        } else if (event.value < m_shared.run.events()) {
            m_shared.transport.goTo(event);
        }
    });
    connect(m_live, &LiveCommands::told, this, &MainWindow::tell);
    connect(m_live, &LiveCommands::warned, this, &MainWindow::warn);
    connect(m_logs, &LogCommands::followed, m_live, &LiveCommands::connected);
    connect(m_live, &LiveCommands::connected, this, [this](const QString& title) {
        m_cluster = title;
        showTitle();
    });
}

/// "Saved" is no longer true after an act, an undo, or in another run.
void MainWindow::tellUntilChanged(const QString& sentence)
{
    tell(sentence);
    for (const auto signal : {&common::run::RunView::acted, &common::run::RunView::branchChanged}) {
        connect(
            &m_shared.run, signal, this, [this, sentence] { m_notice->withdraw(sentence); },
            Qt::SingleShotConnection);
    }
}

void MainWindow::showLibrary()
{
    m_library->show(m_shared.services.shelves(QLocale().name()), m_shared.settings.recent());
}

void MainWindow::resetLayout()
{
    m_stage->setOffered(PanelId::Library, false);
    m_stage->restore({});
    m_stage->startOver();
    m_logPanels->place();
}

void MainWindow::resizeEvent(QResizeEvent* event)
{
    QMainWindow::resizeEvent(event);
    m_lesson->sizeColumn();
}

void MainWindow::showModules()
{
    m_controls->status().showModules();
    if (isVisible()) {
        showLibrary();
    }
    if (m_start->isShown()) {
        m_start->refresh();
    }
}

void MainWindow::connectRun()
{
    auto& run = m_shared.run;
    auto& cursor = m_shared.cursor;
    connect(&run, &common::run::RunView::changed, this, [this] {
        const auto& trace = m_shared.run.trace();
        const auto& engines = m_shared.run.snapshot().problem;
        const auto problem = trace ? Wording::said(trace->about(), engines) : q(engines);
        if (problem != m_lastProblem) {
            m_lastProblem = problem;
            m_notice->warn(problem);
        }
        const auto& remarks = m_shared.run.snapshot().remarks;
        if (std::exchange(m_remarks, remarks.size()) < remarks.size() && trace
            && !m_lesson->player().isNarrating()) {
            warn(Wording::said(trace->about(), remarks.back().text));
        }
        showTitle();
        refreshActions();
    });
    connect(&run, &common::run::RunView::failed, this, &MainWindow::warn);
    connect(&run, &common::run::RunView::stateChanged, this, &MainWindow::refreshActions);
    connect(&cursor, &common::theme::Cursor::changed, this, &MainWindow::refreshActions);

    connect(m_lesson, &LessonStage::narratingChanged, this, &MainWindow::arrangeForLesson);
    connect(m_lesson, &LessonStage::litChanged, this, [this](const render::Lit& lit) {
        m_timeline->setLit(lit.empty() && m_programs != nullptr ? m_programs->lit() : lit);
    });
    connect(m_lesson, &LessonStage::coveredChanged, m_inspector,
            &panels::inspector::Inspector::setCovered);
    connect(m_lesson, &LessonStage::lessonWanted, m_files, &FileCommands::open);
    connect(m_lesson, &LessonStage::twinWanted, this, [this] { m_compare->compareWithTwin(); });
    connect(m_lesson, &LessonStage::eventWanted, this, [this](EventId event) {
        reveal(PanelId::Timeline);
        m_shared.transport.goTo(event);
        m_timeline->canvas().centreOn(m_shared.cursor.instant());
    });
}

void MainWindow::showPath(const QString& path)
{
    m_library->mark(path);
    showTitle();
    m_lesson->setPath(path);
    showToolsOfLesson();
    refreshActions();
}

void MainWindow::showTitle()
{
    const auto name = common::run::nameOfFileSet(m_files->shownPath());
    if (!m_cluster.isEmpty()) {
        setWindowTitle(m_shared.run.showsRealNodes()
                           ? tr("%1, live — Lightcone").arg(m_cluster)
                           : tr("%1, simulated — Lightcone").arg(m_cluster));
    } else {
        setWindowTitle(name.isEmpty() ? QStringLiteral("Lightcone")
                                      : QStringLiteral("%1 — Lightcone").arg(name));
    }
}

/// A lesson needs the pictures and the timeline only.
void MainWindow::arrangeForLesson(bool telling)
{
    if (telling) {
        m_filter->dismiss();
        m_stage->setOffered(PanelId::Library, false);
    }
    m_timeline->setLesson(telling);
    m_stage->setLesson(telling);
    if (!telling) {
        m_timeline->setFocus();
    }
    refreshActions();
}

void MainWindow::present(bool on)
{
    if (on == m_presents) {
        return;
    }
    m_presents = on;
    m_actions["present"]->setChecked(on);
    m_stage->setPresenting(on);
    if (on) {
        m_statesBefore = windowState();
    }
    setWindowState(on ? m_statesBefore | Qt::WindowFullScreen : m_statesBefore);
    menuBar()->setVisible(!on);
    m_topology->showLegend(false);
    m_lesson->setLarge(on);
}

void MainWindow::showComparison(QWidget* page)
{
    delete m_comparison;
    present(false);
    m_start->hide();
    if (!m_shared.transport.followsRealNodes()) {
        m_shared.transport.pause();
    }
    m_comparison = page;
    page->setParent(m_pages, Qt::Widget);
    m_pages->setCurrentIndex(m_pages->addWidget(page));
    page->setFocus();
    connect(page, &QObject::destroyed, this, &MainWindow::leaveComparison);
    if (const auto* compared = qobject_cast<pages::compare::ComparePage*>(page)) {
        connect(compared, &pages::compare::ComparePage::exportWanted, this,
                &MainWindow::askExportOfChart);
        connect(
            compared, &pages::compare::ComparePage::seedsWanted, this,
            [this, whatIf = compared->compared().whatIf] { m_experiments->repeat(*whatIf); },
            Qt::QueuedConnection);
    }
    // What opens another run, and what is not about any run.
    m_actions.keepOnly(
        {"startPage",  "newRun",        "ownNodes",    "startCluster",   "connect",   "open",
         "openLogs",   "openFolder",    "recover",     "flightRecorder", "quit",      "palette",
         "fullScreen", "reducedMotion", "lookSystem",  "lookDark",       "lookLight", "english",
         "chinese",    "contents",      "keys",        "questions",      "firstNode", "manual",
         "about",      "largerText",    "smallerText", "systemText"});
    for (auto* title : menuBar()->actions()) {
        title->setEnabled(!title->menu()->isEmpty());
    }
}

void MainWindow::leaveComparison()
{
    m_comparison.clear();
    m_pages->setCurrentWidget(m_stage);
    m_actions.restoreAll();
    for (auto* title : menuBar()->actions()) {
        title->setEnabled(true);
    }
    m_timeline->setFocus();
    QTimer::singleShot(0, this, &MainWindow::refreshActions);
}

void MainWindow::frame()
{
    m_timeline->canvas().frame();
}

bool MainWindow::settled() const
{
    return !m_files->isOpening() && m_shared.run.judged() && m_timeline->canvas().settled()
        && m_happened->settled() && m_charts->settled() && m_logPanels->digester().settled()
        && findChild<panels::strip::FaultStrip*>()->settled();
}

dialogs::exports::ExportDialog& MainWindow::askExport()
{
    const dialogs::exports::Offers make(m_shared.theme, m_shared.run);
    std::vector offers{make.allEpisodes(), make.events()};
    if (auto selected = make.selection()) {
        offers.insert(offers.begin(), std::move(*selected));
    }
    for (const auto& view : pictures()) {
        offers.push_back(make.view(view));
    }
    std::ranges::move(make.pages(m_shared.services.resources, m_files->path()),
                      std::back_inserter(offers));
    offers.push_back(make.recording([this](const QString& path) -> Result<void> {
        const auto done = m_files->record(session::Branch(m_shared.run.snapshot().branch()), path);
        if (done && !*done) {
            return fail(dialogs::exports::ExportDialog::tr("Cancelled; nothing was written.")
                            .toStdString());
        }
        return done ? Result<void>() : done.error();
    }));
    offers.push_back(dialogs::exports::Offers::chart(
        tr("All charts"),
        [this] {
            reveal(PanelId::Charts);
            return m_charts->settled() || m_shared.run.snapshot().running
                ? m_charts->findChild<QScrollArea*>()->widget()->grab().toImage()
                : QImage();
        },
        [this](const QString& path) { return m_charts->write(path); }));
    auto* dialog = new dialogs::exports::ExportDialog(m_shared.theme, m_shared.run,
                                                      std::move(offers), visibleTime(), this);
    connect(dialog, &dialogs::exports::ExportDialog::copied, this,
            [this] { tell(FigureCommands::tr("The figure is on the clipboard.")); });
    dialog->suggest(suggestedFile(m_files->path()));
    connect(dialog, &dialogs::exports::ExportDialog::written, this,
            [this](const QString& path) { tell(tr("Written to %1.").arg(path)); });
    dialog->suggestFilter(m_filter->query());
    dialog->show();
    return *dialog;
}

/// chart: nullptr for all of them.
void MainWindow::askExportOfChart(panels::charts::Panel* chart)
{
    if (!m_shared.run.trace()) {
        return;
    }
    auto& dialog = askExport();
    const auto title =
        chart != nullptr ? panels::charts::TopicWords::title(chart->topic()) : tr("All charts");
    if (const QPointer kept(chart); kept) {
        dialog.offer({dialogs::exports::Offers::chart(
            title,
            [this, kept] {
                if (m_charts->isAncestorOf(kept)) {
                    reveal(PanelId::Charts);
                }
                return kept ? kept->grab().toImage() : QImage();
            },
            [kept](const QString& path) -> Result<void> {
                return kept ? kept->write(path) : fail(tr("This chart was closed.").toStdString());
            })});
    }
    dialog.choose(title);
}

std::vector<dialogs::exports::View> MainWindow::pictures() const
{
    std::vector<dialogs::exports::View> views;
    const auto& selection = m_shared.run.selection();
    const auto& canvas = m_timeline->canvas();
    if (selection.isAlone()) {
        const auto* strand = m_timeline->findChild<panels::timeline::StrandView*>();
        views.push_back({tr("Timeline"), [drawing = strand->drawing()] { return drawing; }});
    } else if (const auto& prepared = canvas.prepared()) {
        views.push_back({tr("Timeline"), [prepared] { return prepared->drawing; }});
        if (!selection.innerRange() && !canvas.showsOverview()) {
            views.back().timeline = canvas.pictureOptions();
        }
    }
    views.push_back({tr("Topology"), [this] { return m_topology->drawing(); }});
    return views;
}

std::optional<std::pair<Instant, Instant>> MainWindow::visibleTime() const
{
    const auto& scale = m_timeline->canvas().scale();
    return std::pair(scale.first, scale.last());
}

void MainWindow::rememberLayout()
{
    present(false);
    m_shared.settings.setLayout(saveGeometry(), m_stage->saved());
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (!m_files->mayLeave()) {
        event->ignore();
        return;
    }
    emit m_files->closing();
    rememberLayout();
    event->accept();
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event)
{
    if (!FileCommands::filesIn(*event->mimeData()).isEmpty()) {
        event->acceptProposedAction();
    }
}

void MainWindow::dropEvent(QDropEvent* event)
{
    const auto path = FileCommands::filesIn(*event->mimeData());
    event->acceptProposedAction();
    QTimer::singleShot(0, this, [this, path] { m_files->open(path); });
}

} // namespace lightcone::window

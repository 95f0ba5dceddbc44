#include "views/window/main_window.h"

#include "engine/trace/formats/lightcone_file.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/files/file_set.h"
#include "views/common/theme/text.h"
#include "views/dialogs/general/dialog_screen_fitter.h"
#include "views/pages/compare/compare_page.h"
#include "views/pages/compare/puzzle_page.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/commands/commands.h"
#include "views/window/commands/compare_commands.h"
#include "views/window/commands/experiment_commands.h"
#include "views/window/commands/export_commands.h"
#include "views/window/commands/help_commands.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/commands/opening/live_commands.h"
#include "views/window/commands/opening/log_commands.h"
#include "views/window/commands/scenario_commands.h"
#include "views/window/commands/view_commands.h"
#include "views/window/lesson/lesson_authoring.h"
#include "views/window/lesson/lesson_stage.h"
#include "views/window/menus/menus.h"
#include "views/window/panels/panel_set.h"
#include "views/window/parts/focus_scroller.h"
#include "views/window/parts/log_panels.h"
#include "views/window/parts/notice_bar.h"
#include "views/window/parts/space_key_filter.h"
#include "views/window/parts/window_geometry.h"
#include "views/window/stage/filter_bar.h"
#include "views/window/stage/run_status.h"

#include <QCloseEvent>
#include <QDragEnterEvent>
#include <QMenuBar>
#include <QMimeData>
#include <QScreen>
#include <QStackedWidget>
#include <QTimer>

#include <utility>

namespace lightcone::window {

using common::run::EventFormatter;

MainWindow::MainWindow(const WindowContext& shared, QWidget* parent)
    : QMainWindow(parent)
    , m_shared(shared)
    , m_actions(shared.theme, *this)
{
    setObjectName(QStringLiteral("lightcone"));
    setWindowTitle(QStringLiteral("Lightcone"));
    setWindowIcon(QIcon(QStringLiteral(":/icons/lightcone.svg")));
    setAcceptDrops(true);
    // Without a creator, a subcommand could mistake a saved trace for its output and replace it.
    trace::formats::setCreator("window");

    m_pages = new QStackedWidget(this);
    m_stage = new Stage(shared.theme, m_pages);
    m_pages->addWidget(m_stage);
    setCentralWidget(m_pages);
    connect(&shared.run, &common::run::RunView::opened, m_stage, &Stage::resetForRun);

    m_panels = new PanelSet(m_shared, m_actions, *m_stage);
    m_commands = new WindowCommands(m_shared, m_actions, *m_panels, *this);
    connectCommands();
    addViewAndHelp();
    m_menus = new Menus(m_actions, m_commands->files(), *m_panels, *this);
    connect(m_menus, &Menus::paletteRequested, m_commands, &WindowCommands::showPalette);
    m_panels->buildControls();
    connectRun();
    m_panels->connectTo(*m_commands);
    new SpaceKeyFilter(this);
    new FocusScroller(this);
    new dialogs::general::DialogScreenFitter(this);

    applyInitialGeometry(*this, m_shared.settings.geometry());
    m_stage->restoreState(m_shared.settings.layout());
    m_panels->logPanels().updateVisibility();
    m_panels->refreshLibrary();
    m_panels->refreshTabs();
    showTitle();
    m_commands->refresh();
    m_panels->timeline().setFocus();
}

MainWindow::~MainWindow()
{
    delete m_page; // Delete the page while the members that react to its deletion still exist.
}

void MainWindow::restoreFrom(MainWindow& old, bool isRescaled)
{
    const bool presents = old.m_presents;
    old.rememberLayout();
    m_cluster = old.m_cluster;
    m_commands->files().restoreFrom(old.m_commands->files());
    restoreGeometry(m_shared.settings.geometry());
    if (isRescaled || presents) {
        keepOnScreen(*this, *old.screen());
    }
    logs().restoreFrom(old.logs());
    m_stage->restoreFrom(*old.m_stage);
    m_panels->filter().setQuery(old.m_panels->filter().query());
    showTitle();
    m_commands->refresh();
    if (presents && (isRescaled || old.m_isEnlargedToPresent)) {
        m_isEnlargedToPresent = true;
        setGeometry(old.screen()->geometry()); // in case no window manager makes it full screen
    }
    setPresenting(presents);
    show();
    m_panels->lesson().restoreFrom(old.m_panels->lesson());
    if (old.m_panels->timeline().canvas().showsOverview()) {
        m_panels->timeline().canvas().showOverview();
    }
    findChild<ScenarioCommands*>()->restoreFrom(*old.findChild<ScenarioCommands*>());
    experiments().restoreFrom(old.experiments());
    if (const auto* compared = qobject_cast<pages::compare::ComparePage*>(old.m_page)) {
        m_commands->compare().reopen(compared->compared());
    } else if (old.startPage().isShown()) {
        startPage().show();
    } else {
        m_stage->focusPanel(PanelId::Stepping);
    }
}

void MainWindow::connectCommands()
{
    const auto* files = &m_commands->files();
    connect(files, &FileCommands::pathChanged, this, &MainWindow::showPath);
    connect(files, &FileCommands::saved, this, &MainWindow::showTitle);
    connect(files, &FileCommands::aboutToReplaceRun, this, [this] {
        m_lastProblem.clear();
        m_remarks = 0;
        m_cluster.clear();
        m_stage->setOffered(PanelId::Library, false);
        delete m_page;
        // Otherwise a hidden button of the start page would keep the keyboard focus.
        m_panels->timeline().setFocus();
    });
    connect(files, &FileCommands::openingChanged, this,
            [this, files] { m_panels->status().setOpening(files->isOpening()); });
    connect(files, &FileCommands::recentChanged, m_panels, &PanelSet::refreshLibrary);
    connect(files, &FileCommands::opened, this, [this] {
        m_panels->timeline().setFocus(); // so that Space starts playing
        const auto event = m_shared.run.snapshot().opensAt;
        if (m_panels->logPanels().areShown()) {
            m_commands->refresh();
        } else if (!event) {
            m_panels->lesson().startIfLesson();
        } else if (event.value < m_shared.run.eventCount()) {
            m_shared.playback.goTo(event);
        }
    });
    connect(&m_commands->compare(), &CompareCommands::comparisonOpened, this,
            &MainWindow::showPage);
    connect(&m_panels->lesson(), &LessonStage::pageOpened, this, &MainWindow::showPage);
    connect(&experiments(), &ExperimentCommands::pageOpened, this, &MainWindow::showPage);
    connect(&m_commands->live(), &LiveCommands::connected, this, [this](const QString& title) {
        m_cluster = title;
        showTitle();
    });
}

void MainWindow::addViewAndHelp()
{
    const auto* view = new ViewCommands(m_shared, m_actions, *m_panels, *this);
    connect(view, &ViewCommands::paletteRequested, m_commands, &WindowCommands::showPalette);
    connect(view, &ViewCommands::defaultLayoutRequested, this, &MainWindow::resetLayout);
    connect(view, &ViewCommands::presentationToggled, this, [this] { setPresenting(!m_presents); });
    connect(view, &ViewCommands::languageChosen, this, &MainWindow::languageChosen);
    connect(view, &ViewCommands::textSizeChosen, this, &MainWindow::textSizeChosen);

    auto& files = m_commands->files();
    const auto* writer = new LessonAuthoring(m_shared, m_actions, files, m_panels->notice(),
                                             m_panels->lesson().player(), *this);
    new ScenarioCommands(m_shared, m_actions, files, *m_stage, *writer);
    new HelpCommands(m_shared, m_actions, *this);
}

void MainWindow::connectRun()
{
    auto& run = m_shared.run;
    auto& cursor = m_shared.cursor;
    connect(&run, &common::run::RunView::changed, this, [this] {
        const auto& trace = m_shared.run.trace();
        const auto& engines = m_shared.run.snapshot().problem;
        const auto problem =
            trace ? EventFormatter::protocolText(trace->about(), engines) : q(engines);
        if (problem != m_lastProblem) {
            m_lastProblem = problem;
            m_panels->notice().showWarning(problem);
        }
        const auto& remarks = m_shared.run.snapshot().warnings;
        if (std::exchange(m_remarks, remarks.size()) < remarks.size() && trace
            && !m_panels->lesson().player().isNarrating()) {
            showWarning(EventFormatter::protocolText(trace->about(), remarks.back().text));
        }
        showTitle();
        m_commands->refresh();
    });
    connect(&run, &common::run::RunView::actFailed, this, &MainWindow::showWarning);
    connect(&run, &common::run::RunView::stateChanged, m_commands, &WindowCommands::refresh);
    connect(&cursor, &common::theme::Cursor::changed, m_commands, &WindowCommands::refresh);

    connect(&m_panels->lesson(), &LessonStage::narratingChanged, this,
            &MainWindow::arrangeForLesson);

    // Hide the banner of a warning when an edit has removed its cause.
    connect(&m_shared.run, &common::run::RunView::changed, this,
            [this, reported = std::string()]() mutable {
                const auto& remarks = m_shared.run.snapshot().warnings;
                const auto before =
                    std::exchange(reported, remarks.empty() ? "" : remarks.back().text);
                if (before != reported && !before.empty() && m_shared.run.trace()) {
                    m_panels->notice().hideMessage(common::run::EventFormatter::protocolText(
                        m_shared.run.trace()->about(), before));
                }
            });
}

void MainWindow::open(const QString& path)
{
    m_commands->files().open(path);
}

const QString& MainWindow::path() const
{
    return m_commands->files().path();
}

void MainWindow::setPath(const QString& path)
{
    m_commands->files().setPath(path);
}

std::vector<PaletteCommand> MainWindow::commands()
{
    return m_commands->paletteEntries();
}

void MainWindow::showWarning(const QString& sentence)
{
    m_panels->notice().showWarning(sentence);
}

void MainWindow::showNotice(const QString& sentence)
{
    m_panels->notice().showInfo(sentence);
}

void MainWindow::compareWith(const pages::compare::CompareDialog::CompareTarget& choice)
{
    m_commands->compare().compareWith(choice);
}

const pages::lesson::LessonPlayer& MainWindow::lesson() const
{
    return m_panels->lesson().player();
}

void MainWindow::startLesson()
{
    m_panels->lesson().setNarrating();
}

LogCommands& MainWindow::logs()
{
    return m_commands->logs();
}

ExperimentCommands& MainWindow::experiments()
{
    return m_commands->experiments();
}

StartCommands& MainWindow::startPage()
{
    return m_commands->start();
}

bool MainWindow::isUpToDate() const
{
    return !m_commands->files().isOpening() && m_shared.run.isFullyChecked()
        && m_panels->isUpToDate();
}

void MainWindow::resetTimelineView()
{
    m_panels->timeline().canvas().resetView();
}

void MainWindow::resetLayout()
{
    m_stage->setOffered(PanelId::Library, false);
    m_stage->restoreState({});
    m_stage->resetForRun();
    m_panels->logPanels().updateVisibility();
}

/// Receives an Esc only if no tool, drag or panel has used it.
void MainWindow::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_presents) {
        setPresenting(false);
    } else {
        QMainWindow::keyPressEvent(event);
    }
}

void MainWindow::showModules()
{
    m_panels->status().showModules();
    if (isVisible()) {
        m_panels->refreshLibrary();
    }
    if (startPage().isShown()) {
        startPage().refresh();
    }
}

void MainWindow::showPath(const QString& path)
{
    showTitle();
    m_panels->setPath(path);
    m_commands->refresh();
}

void MainWindow::showTitle()
{
    const auto name = common::run::nameOfFileSet(m_commands->files().shownPath());
    if (!m_cluster.isEmpty()) {
        setWindowTitle(m_shared.run.showsRealNodes()
                           ? tr("%1, live — Lightcone").arg(m_cluster)
                           : tr("%1, simulated — Lightcone").arg(m_cluster));
    } else {
        setWindowTitle(name.isEmpty() ? QStringLiteral("Lightcone")
                                      : QStringLiteral("%1 — Lightcone").arg(name));
    }
}

/// Switches to or from the lesson layout, which shows only the pictures and the timeline.
void MainWindow::arrangeForLesson(bool telling)
{
    if (telling) {
        m_panels->filter().dismiss();
        m_stage->setOffered(PanelId::Library, false);
    }
    m_panels->timeline().setLesson(telling);
    m_stage->setLesson(telling);
    if (!telling) {
        m_panels->timeline().setFocus();
    }
    m_commands->refresh();
}

void MainWindow::setPresenting(bool on)
{
    if (on == m_presents) {
        return;
    }
    if (on && isVisible()) {
        rememberLayout();
    }
    m_presents = on;
    m_actions["present"]->setChecked(on);
    m_stage->setPresenting(on);
    if (on) {
        m_statesBefore = windowState();
    }
    setWindowState(on ? m_statesBefore | Qt::WindowFullScreen : m_statesBefore);
    menuBar()->setVisible(!on);
    m_panels->lesson().setPresenting(on);
    m_panels->timeline().setPresented(on);
    m_stage->focusPanel(PanelId::Stepping);
    emit presentingChanged();
}

void MainWindow::showPage(QWidget* page)
{
    delete m_page;
    const auto* compared = qobject_cast<pages::compare::ComparePage*>(page);
    // The pages of experiments are forms, which need more room than a presentation has.
    if (compared == nullptr && qobject_cast<pages::compare::PuzzlePage*>(page) == nullptr) {
        setPresenting(false);
    }
    startPage().hide();
    if (!m_shared.playback.followsRealNodes()) {
        m_shared.playback.pause();
    }
    m_page = page;
    m_commands->setSuspended(true);
    page->setParent(m_pages, Qt::Widget);
    m_pages->setCurrentIndex(m_pages->addWidget(page));
    page->setFocus();
    connect(page, &QObject::destroyed, this, &MainWindow::closePage);
    if (compared != nullptr) {
        connect(compared, &pages::compare::ComparePage::exportRequested, &m_commands->exports(),
                &ExportCommands::askExportOfChart);
        connect(
            compared, &pages::compare::ComparePage::seedsRequested, this,
            [this, whatIf = compared->compared().whatIf] {
                experiments().repeatOverSeeds(*whatIf);
            },
            Qt::QueuedConnection);
    }
    m_menus->hideRunCommands();
    m_actions["present"]->setVisible(compared != nullptr || m_presents);
}

void MainWindow::closePage()
{
    m_page.clear();
    m_commands->setSuspended(false);
    m_pages->setCurrentWidget(m_stage);
    m_menus->showAllCommands();
    m_panels->timeline().setFocus();
    m_stage->focusPanel(PanelId::Stepping);
    QTimer::singleShot(0, m_commands, &WindowCommands::refresh);
}

void MainWindow::rememberLayout()
{
    // The user's own geometry was stored when the presentation began.
    const bool hasOwnGeometry = !m_presents && !m_isEnlargedToPresent;
    m_shared.settings.setLayout(hasOwnGeometry ? saveGeometry() : m_shared.settings.geometry(),
                                m_stage->saveState());
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (!m_commands->files().confirmLeave()) {
        event->ignore();
        return;
    }
    emit m_commands->files().closing();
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
    QTimer::singleShot(0, this, [this, path] { m_commands->files().open(path); });
}

} // namespace lightcone::window

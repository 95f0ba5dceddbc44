#pragma once

#include "engine/session/runner/recording.h"
#include "views/common/run/run_view.h"
#include "views/common/run/transport.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/dialogs/connect/nodes.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/panels/charts/charts.h"
#include "views/panels/episodes/episode_list.h"
#include "views/panels/events/events.h"
#include "views/panels/inspector/checks.h"
#include "views/panels/inspector/flights.h"
#include "views/panels/inspector/inspector.h"
#include "views/panels/library/library.h"
#include "views/panels/operations/operations.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/topology/topology.h"
#include "views/window/commands/actions.h"
#include "views/window/commands/command_palette.h"
#include "views/window/commands/compare_commands.h"
#include "views/window/commands/fault_commands.h"
#include "views/window/commands/file_commands.h"
#include "views/window/commands/live_commands.h"
#include "views/window/commands/start_commands.h"
#include "views/window/lesson/lesson_stage.h"
#include "views/window/lesson/lesson_writer.h"
#include "views/window/parts/notice.h"
#include "views/window/stage/stage.h"
#include "views/window/window_context.h"

#include <QMainWindow>
#include <QMenu>
#include <QPointer>

#include <memory>
#include <vector>

class QStackedWidget;

namespace lightcone::window {

class Controls;
class ExperimentCommands;
class FilterBar;
class LogCommands;
class LogPanels;

/// The main window: the stage of one run, and the commands.
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    explicit MainWindow(const WindowContext& shared, QWidget* parent = nullptr);
    ~MainWindow() override;

    void open(const QString& path) { m_files->open(path); }
    [[nodiscard]] const QString& path() const { return m_files->path(); }
    void setPath(const QString& path) { m_files->setPath(path); }

    /// Appears in the place of another window on the same run, and goes on where that one is.
    void takeOver(MainWindow& old, bool isRescaled = false);

    /// Shows the lessons of protocols that have been loaded, and what is still missing.
    void showModules();

    /// Restores the default layout.
    void resetLayout();
    void rememberLayout();

    /// Fills the screen with the picture, the lesson and the legend, in large type.
    void present(bool on);

    /// Shows a page in the place of the column and the stage, until the page is destroyed. The
    /// window owns it, and destroys it when another page or another run comes. Meanwhile the
    /// commands that act on the run are gone, so that the page gets their keys.
    void showComparison(QWidget* page);

    /// Brings a panel into view, such as PanelId::Checks or PanelId::Timeline.
    void reveal(PanelId panel) { m_stage->reveal(panel); }
    [[nodiscard]] Stage& stage() const { return *m_stage; }

    [[nodiscard]] const Actions& actions() const { return m_actions; }

    /// The commands that are currently possible, for the palette.
    [[nodiscard]] std::vector<Command> commands();

    /// Shows a message in the window without blocking it.
    void warn(const QString& sentence) { m_notice->warn(sentence); }
    void tell(const QString& sentence) { m_notice->tell(sentence); }

    /// Opens a comparison of this run with another.
    void compareWith(const pages::compare::CompareChoice::Choice& choice)
    {
        m_compare->compareWith(choice);
    }

    /// A lesson that is being told: its text stops the run until the person goes on.
    [[nodiscard]] const pages::lesson::Player& lesson() const { return m_lesson->player(); }
    void tellLesson() { m_lesson->tell(); }

    [[nodiscard]] LogCommands& logs() { return *m_logs; }
    [[nodiscard]] ExperimentCommands& experiments() { return *m_experiments; }
    [[nodiscard]] StartCommands& startPage() { return *m_start; }

    /// Whether all views are up to date.
    [[nodiscard]] bool settled() const;
    void frame(); ///< chooses the timeline's initial view

signals:
    void languageChosen(const QString& language);
    void textSizeChosen(int steps); ///< larger by so many; 0: as on the desktop

protected:
    void closeEvent(QCloseEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

    void resizeEvent(QResizeEvent* event) override;

private:
    // main_window.cpp
    void addCommands();
    void connectRun();
    void showPath(const QString& path);
    void showTitle();
    void tellUntilChanged(const QString& sentence);
    void showLibrary();
    void arrangeForLesson(bool telling);
    void leaveComparison();
    dialogs::exports::ExportDialog& askExport();
    void askExportOfChart(panels::charts::Panel* chart);
    [[nodiscard]] std::vector<dialogs::exports::View> pictures() const;
    [[nodiscard]] std::optional<std::pair<Instant, Instant>> visibleTime() const;

    // panels.cpp
    void buildPanels();
    void frameColumn();
    void connectPanels();
    void connectAlgorithm();
    void showAlgorithm(const QString& rule);
    void connectRequest();
    void connectFilter();
    void showToolsOfLesson();
    void leaveSelection();
    void showCounts();
    void showOperations();

    // menus.cpp
    void addRunActions();
    void addTimelineActions();
    void addViewActions();
    void addHelpActions();
    void buildMenus();
    void addLookActions();
    void addMenu(const QString& title, const QStringList& entries);
    void fillMenu(QMenu& menu, const QStringList& entries);

    // commands.cpp
    void refreshActions();
    void addRunCommands(std::vector<Command>& commands);
    void explainFixedRun(const QString& why);
    void connectTopology();
    void askUntil(const QString& question = {});
    void askRunFor();
    void askFind();
    void shrinkRun();
    void askGoTo();
    void fork();
    void renameBranch();
    void removeBranch();
    void showPalette();
    void showKeys();
    void showQuestions();
    void showAbout();

    WindowContext m_shared;
    Actions m_actions;
    FileCommands* m_files = nullptr;
    LogCommands* m_logs = nullptr;
    LogPanels* m_logPanels = nullptr;
    LiveCommands* m_live = nullptr;
    FaultCommands* m_faults = nullptr;
    CompareCommands* m_compare = nullptr;
    ExperimentCommands* m_experiments = nullptr;
    StartCommands* m_start = nullptr;
    class ProgramPanels* m_programs = nullptr;
    panels::library::Library* m_library = nullptr;
    panels::topology::Topology* m_topology = nullptr;
    panels::timeline::Timeline* m_timeline = nullptr;
    panels::inspector::Inspector* m_inspector = nullptr;
    panels::inspector::Flights* m_flights = nullptr;
    panels::inspector::Checks* m_checks = nullptr;
    panels::events::Events* m_events = nullptr;
    panels::operations::Operations* m_operations = nullptr;
    panels::charts::Charts* m_charts = nullptr;
    dialogs::connect::Nodes* m_nodes = nullptr;
    LessonStage* m_lesson = nullptr;
    Notice* m_notice = nullptr;
    panels::episodes::EpisodeList* m_happened = nullptr;
    FilterBar* m_filter = nullptr;
    Controls* m_controls = nullptr;
    QStackedWidget* m_pages = nullptr; ///< the stage, and a comparison
    Stage* m_stage = nullptr;
    QPointer<QWidget> m_comparison;
    bool m_presents = false;
    Qt::WindowStates m_statesBefore; ///< the presentation
    QHash<QString, QMenu*> m_submenus; ///< by their names in fillMenu()
    QString m_lastProblem;
    std::size_t m_remarks = 0; ///< how many were told
    QString m_cluster; ///< the name of the real nodes that were connected last
    bool m_fixed = false; ///< commands say that the run cannot be changed
};

} // namespace lightcone::window

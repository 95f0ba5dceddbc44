#pragma once

#include "views/pages/compare/compare_dialog.h"
#include "views/pages/lesson/lesson_player.h"
#include "views/window/commands/action_registry.h"
#include "views/window/commands/opening/start_commands.h"
#include "views/window/menus/command_palette.h"
#include "views/window/stage/stage.h"
#include "views/window/window_context.h"

#include <QMainWindow>
#include <QPointer>

#include <vector>

class QStackedWidget;

namespace lightcone::window {

class ExperimentCommands;
class LogCommands;
class Menus;
class PanelSet;
class WindowCommands;

/// The main window: the stage of one run, its panels, and the commands. PanelSet has the panels,
/// and WindowCommands the commands; this class keeps the title, the layout and the pages.
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    explicit MainWindow(const WindowContext& shared, QWidget* parent = nullptr);
    ~MainWindow() override;

    void open(const QString& path);
    [[nodiscard]] const QString& path() const;
    void setPath(const QString& path);

    /// Appears in the place of another window on the same run, and goes on where that one is.
    void restoreFrom(MainWindow& old, bool isRescaled = false);

    /// Shows the lessons of protocols that have been loaded, and what is still missing.
    void showModules();

    /// Restores the default layout.
    void resetLayout();
    void rememberLayout();

    /// Fills the screen with the picture, the lesson and the legend, in large type.
    void setPresenting(bool on);

    /// Shows a page in the place of the column and the stage, until the page is destroyed. The
    /// window owns it, and destroys it when another page or another run comes. Meanwhile the
    /// commands that act on the run are gone, so that the page gets their keys.
    void showPage(QWidget* page);

    /// Brings a panel into view, such as PanelId::Checks or PanelId::Timeline.
    void revealPanel(PanelId panel) { m_stage->reveal(panel); }
    [[nodiscard]] Stage& stage() const { return *m_stage; }

    [[nodiscard]] const ActionRegistry& actions() const { return m_actions; }

    /// The commands that are currently possible, for the palette.
    [[nodiscard]] std::vector<PaletteCommand> commands();

    /// Shows a message in the window without blocking it.
    void showWarning(const QString& sentence);
    void showNotice(const QString& sentence);

    /// Opens a comparison of this run with another.
    void compareWith(const pages::compare::CompareDialog::CompareTarget& choice);

    /// A lesson that is being told: its text stops the run until the person goes on.
    [[nodiscard]] const pages::lesson::LessonPlayer& lesson() const;
    void startLesson();

    [[nodiscard]] LogCommands& logs();
    [[nodiscard]] ExperimentCommands& experiments();
    [[nodiscard]] StartCommands& startPage();

    /// Whether all views are up to date.
    [[nodiscard]] bool isUpToDate() const;
    void resetTimelineView(); ///< chooses the timeline's initial view

signals:
    void languageChosen(const QString& language);
    void textSizeChosen(int steps); ///< larger by so many; 0: as on the desktop

protected:
    void closeEvent(QCloseEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

    void resizeEvent(QResizeEvent* event) override;

private:
    void connectCommands();
    void addViewAndHelp();
    void connectRun();
    void showPath(const QString& path);
    void showTitle();
    void arrangeForLesson(bool telling);
    void closePage();

    WindowContext m_shared;
    ActionRegistry m_actions;
    QStackedWidget* m_pages = nullptr; ///< the stage, and a comparison
    Stage* m_stage = nullptr;
    PanelSet* m_panels = nullptr;
    WindowCommands* m_commands = nullptr;
    Menus* m_menus = nullptr;
    QPointer<QWidget> m_page;
    bool m_presents = false;
    Qt::WindowStates m_statesBefore; ///< the presentation
    QString m_lastProblem;
    std::size_t m_remarks = 0; ///< how many were told
    QString m_cluster; ///< the name of the real nodes that were connected last
};

} // namespace lightcone::window

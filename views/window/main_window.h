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

    /// Replaces another window on the same run, and continues where that window left off.
    void restoreFrom(MainWindow& old, bool isRescaled = false);

    /// Shows the lessons of protocols that have been loaded, and what is still missing.
    void showModules();

    /// Restores the default layout.
    void resetLayout();
    void rememberLayout();

    /// Fills the screen with the picture, the lesson and the legend, in large text.
    void setPresenting(bool on);
    [[nodiscard]] bool isPresenting() const { return m_presents; }

    /// Shows a page instead of the column and the stage, until the page is destroyed. The window
    /// owns the page, and destroys it when another page or run opens. Meanwhile the commands that
    /// act on the run are removed, so that the page receives their keys.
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

    /// Returns the lesson's player. While a lesson is narrated, each text stops the run until the
    /// user continues.
    [[nodiscard]] const pages::lesson::LessonPlayer& lesson() const;
    void startLesson();

    [[nodiscard]] LogCommands& logs();
    [[nodiscard]] ExperimentCommands& experiments();
    [[nodiscard]] StartCommands& startPage();

    /// Whether all views are up to date.
    [[nodiscard]] bool isUpToDate() const;
    void resetTimelineView(); ///< chooses the timeline's initial view

signals:
    void presentingChanged();
    void languageChosen(const QString& language);
    void textSizeChosen(int steps); ///< the change in steps; 0 resets to the desktop's size

protected:
    void closeEvent(QCloseEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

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
    bool m_isEnlargedToPresent = false; ///< true if this window was created for a presentation
    Qt::WindowStates m_statesBefore; ///< the window state before the presentation
    QString m_lastProblem;
    std::size_t m_remarks = 0; ///< how many remarks have been shown
    QString m_cluster; ///< the name of the real cluster that was connected last
};

} // namespace lightcone::window

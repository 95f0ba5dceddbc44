#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/menus/command_palette.h"
#include "views/window/window_context.h"

#include <QMainWindow>

#include <vector>

namespace lightcone::window {

class BranchCommands;
class CompareCommands;
class ExperimentCommands;
class ExportCommands;
class FaultCommands;
class FileCommands;
class LiveCommands;
class LogCommands;
class NavigationCommands;
class PanelSet;
class ProgramPanels;
class RunCommands;
class StartCommands;

/// Creates the commands that open runs and act on them, and keeps them enabled or disabled. Also
/// lists all commands of the window for the palette.
class WindowCommands final : public QObject
{
    Q_OBJECT

public:
    WindowCommands(const WindowContext& shared, ActionRegistry& actions, PanelSet& panels,
                   QMainWindow& window);

    /// Enables the commands that are possible in the open run at the cursor.
    void refresh();

    /// Suspends the commands while a page covers the stage: refresh() does nothing, and the palette
    /// omits faults, requests, branches and panels.
    void setSuspended(bool suspended) { m_suspended = suspended; }

    /// Returns the commands that are currently possible.
    [[nodiscard]] std::vector<PaletteCommand> paletteEntries();
    void showPalette();

    [[nodiscard]] FileCommands& files() const { return *m_files; }
    [[nodiscard]] ExportCommands& exports() const { return *m_exports; }
    [[nodiscard]] LogCommands& logs() const { return *m_logs; }
    [[nodiscard]] LiveCommands& live() const { return *m_live; }
    [[nodiscard]] ProgramPanels& programPanels() const { return *m_programPanels; }
    [[nodiscard]] StartCommands& start() const { return *m_start; }
    [[nodiscard]] RunCommands& runCommands() const { return *m_runCommands; }
    [[nodiscard]] FaultCommands& faults() const { return *m_faults; }
    [[nodiscard]] CompareCommands& compare() const { return *m_compare; }
    [[nodiscard]] ExperimentCommands& experiments() const { return *m_experiments; }

private:
    void addSourceCommands();
    void addRunCommands();
    [[nodiscard]] static QStringList synonymsOf(const QString& id);
    [[nodiscard]] std::vector<PaletteCommand> typedEntries(const QString& typed);
    void addEntriesOfRun(std::vector<PaletteCommand>& commands);
    void showReadOnlyReason(const QString& why);
    void showNoticeUntilChange(const QString& sentence);

    WindowContext m_shared;
    ActionRegistry& m_actions;
    PanelSet& m_panels;
    QMainWindow& m_window;
    FileCommands* m_files = nullptr;
    ExportCommands* m_exports = nullptr;
    LogCommands* m_logs = nullptr;
    LiveCommands* m_live = nullptr;
    ProgramPanels* m_programPanels = nullptr;
    StartCommands* m_start = nullptr;
    RunCommands* m_runCommands = nullptr;
    FaultCommands* m_faults = nullptr;
    BranchCommands* m_branches = nullptr;
    NavigationCommands* m_navigation = nullptr;
    CompareCommands* m_compare = nullptr;
    ExperimentCommands* m_experiments = nullptr;
    bool m_suspended = false;
    bool m_isReadOnly = false; ///< true if commands report that the run cannot be changed
};

} // namespace lightcone::window

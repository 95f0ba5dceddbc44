#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

class FileCommands;
class PanelSet;
class ProgramPanels;

/// The commands that play, step, search and shrink the run, and their dialogs.
class RunCommands final : public QObject
{
    Q_OBJECT

public:
    RunCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                PanelSet& panels, ProgramPanels& programs, QWidget& window);

    /// Opens the dialog "Run until" with this query, which may be empty.
    void askUntil(const QString& question);

    void refresh();

private:
    void addPlayback();
    void addSearches();
    void addRequests();
    void runToEnd();
    void askRunFor();
    void askFind();
    void shrinkRun();

    WindowContext m_shared;
    ActionRegistry& m_actions;
    FileCommands& m_files;
    PanelSet& m_panels;
    ProgramPanels& m_programs;
    QWidget& m_window;
};

} // namespace lightcone::window

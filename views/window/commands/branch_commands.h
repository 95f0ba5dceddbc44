#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

class FaultCommands;
class FileCommands;

/// The commands that create, rename and remove a branch of the run.
class BranchCommands final : public QObject
{
    Q_OBJECT

public:
    BranchCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files,
                   const FaultCommands& faults, QWidget& window);

    void refresh();

private:
    void fork();
    void renameBranch();
    void removeBranch();

    WindowContext m_shared;
    ActionRegistry& m_actions;
    FileCommands& m_files;
    const FaultCommands& m_faults;
    QWidget& m_window;
};

} // namespace lightcone::window

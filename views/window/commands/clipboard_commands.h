#pragma once

#include "views/window/commands/opening/file_commands.h"

#include <QObject>

namespace lightcone::window {

/// Copies and pastes short runs through the clipboard, as scenarios that open at a given event.
class ClipboardCommands final : public QObject
{
    Q_OBJECT

public:
    ClipboardCommands(const WindowContext& shared, ActionRegistry& actions, FileCommands& files);

private:
    void copy();
    void paste();

    WindowContext m_shared;
    FileCommands& m_files;
};

} // namespace lightcone::window

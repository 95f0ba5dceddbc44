#pragma once

#include "views/window/commands/opening/file_commands.h"

#include <QObject>

namespace lightcone::window {

/// Passes short runs through the clipboard, as scenarios that open at an event.
class TextCommands final : public QObject
{
    Q_OBJECT

public:
    TextCommands(const WindowContext& shared, Actions& actions, FileCommands& files);

private:
    void copy();
    void paste();

    WindowContext m_shared;
    FileCommands& m_files;
};

} // namespace lightcone::window

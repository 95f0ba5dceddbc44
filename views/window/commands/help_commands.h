#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

/// The commands that show the manual, the keyboard help, the query language and the version.
class HelpCommands final : public QObject
{
    Q_OBJECT

public:
    HelpCommands(const WindowContext& shared, ActionRegistry& actions, QWidget& window);

private:
    void showShortcuts();
    void showQueryHelp();
    void showAbout();

    WindowContext m_shared;
    ActionRegistry& m_actions;
    QWidget& m_window;
};

} // namespace lightcone::window

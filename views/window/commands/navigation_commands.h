#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

class PanelSet;

/// The commands that move through the run's events, leave the selection, and open the filter.
class NavigationCommands final : public QObject
{
    Q_OBJECT

public:
    NavigationCommands(const WindowContext& shared, ActionRegistry& actions, PanelSet& panels,
                       QWidget& window);

    void refresh();

private:
    void leaveSelection();
    void askGoTo();
    void copyExplanation();

    WindowContext m_shared;
    ActionRegistry& m_actions;
    PanelSet& m_panels;
    QWidget& m_window;
};

} // namespace lightcone::window

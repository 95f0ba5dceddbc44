#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QObject>
#include <QWidget>

namespace lightcone::window {

class PanelSet;

/// The commands for the window's layout, theme, text size and language.
class ViewCommands final : public QObject
{
    Q_OBJECT

public:
    ViewCommands(const WindowContext& shared, ActionRegistry& actions, PanelSet& panels,
                 QWidget& window);

signals:
    void paletteRequested();
    void defaultLayoutRequested();
    void presentationToggled();
    void languageChosen(const QString& language);
    void textSizeChosen(int steps); ///< the change in steps; 0 resets to the desktop's size

private:
    void addLayout();
    void addAppearance();

    WindowContext m_shared;
    ActionRegistry& m_actions;
    PanelSet& m_panels;
    QWidget& m_window;
};

} // namespace lightcone::window

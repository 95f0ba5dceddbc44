#pragma once

#include "views/window/commands/action_registry.h"

#include <QHash>
#include <QMainWindow>
#include <QMenu>
#include <QStringList>

namespace lightcone::window {

class FileCommands;
class PanelSet;

/// The menu bar. It has the commands that most users need; the palette has every command.
class Menus final : public QObject
{
    Q_OBJECT

public:
    /// All actions must already be registered.
    Menus(ActionRegistry& actions, FileCommands& files, const PanelSet& panels,
          QMainWindow& window);

    /// Removes the commands that act on the open run from the menus and the palette, with their
    /// shortcuts, and disables the menus that become empty.
    void hideRunCommands();
    void showAllCommands();

signals:
    void paletteRequested();

private:
    void addSubmenus(FileCommands& files);
    void addMenus(const PanelSet& panels);
    void addPaletteButton();
    void addMenu(const QString& title, const QStringList& entries);
    void fillMenu(QMenu& menu, const QStringList& entries);

    ActionRegistry& m_actions;
    QMainWindow& m_window;
    QHash<QString, QMenu*> m_submenus; ///< keyed by the names that fillMenu() takes
};

} // namespace lightcone::window

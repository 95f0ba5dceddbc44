#pragma once

#include "views/dialogs/exports/offers.h"
#include "views/window/commands/action_registry.h"
#include "views/window/stage/stage.h"
#include "views/window/window_context.h"

#include <QObject>

#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace lightcone::window {

class PanelSet;
class WindowCommands;

/// The command that shows a panel.
struct PanelCommand
{
    /// Decides where the palette, the keyboard help and the View menu list the command.
    enum class Kind {
        Navigate, ///< in the group "Timeline"
        Show, ///< in the group "View"
        Toggle, ///< checkable; in the group "View", among the commands for the layout
    };

    Kind kind = Kind::Show;
    QString id{};
    QString text{};
    QList<QKeySequence> keys{};
    std::function<void()> run{};
    bool isInViewMenu = false;
};

/// The registration of one panel: all that the main window knows about it. The constructor of a
/// subclass creates the widgets, and calls setTab() and setCommand(). panels.cpp lists the
/// subclasses.
class WindowPanel : public QObject
{
    Q_OBJECT

public:
    [[nodiscard]] const std::optional<StagePanel>& tab() const { return m_tab; }
    [[nodiscard]] const std::optional<PanelCommand>& command() const { return m_command; }

    /// Connects the panel's signals. Called once, when all panels, commands and actions exist.
    virtual void connectTo(WindowCommands& /*commands*/) { }

    /// Updates the tab's title, and whether it is offered. Called when the run or the playback
    /// changes, and after countsChanged() of any panel.
    virtual void refreshTab() { }

    /// Called at the start, and when the available lessons or the recent files have changed.
    virtual void refreshLibrary() { }

    /// Called when the open run gets another file. `path` is empty if the run has none.
    virtual void setPath(const QString& /*path*/) { }

    /// Whether the panel is up to date with the run.
    [[nodiscard]] virtual bool isUpToDate() const { return true; }

    /// The drawings that the export dialog offers.
    [[nodiscard]] virtual std::vector<dialogs::exports::ExportableView> exportViews() const
    {
        return {};
    }

    /// Other exports, which the dialog lists last.
    [[nodiscard]] virtual std::vector<dialogs::exports::ExportOffer> exportOffers() const
    {
        return {};
    }

signals:
    void countsChanged();

protected:
    explicit WindowPanel(PanelSet& panels);

    void setTab(const StagePanel& tab) { m_tab = tab; }
    void setCommand(PanelCommand command) { m_command = std::move(command); }

    PanelSet& m_panels;
    WindowContext m_shared;
    ActionRegistry& m_actions;
    Stage& m_stage;
    QWidget& m_window; ///< the parent of new widgets and dialogs

private:
    std::optional<StagePanel> m_tab;
    std::optional<PanelCommand> m_command;
};

} // namespace lightcone::window

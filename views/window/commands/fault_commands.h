#pragma once

#include "engine/core/ids.h"
#include "engine/faults/actions/menus.h"
#include "engine/scenario/parser/load_tracker.h"
#include "engine/trace/state.h"
#include "views/common/run/trace_scoped.h"
#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QMenu>
#include <QObject>
#include <QString>
#include <QStringList>
#include <QWidget>

namespace lightcone::window {

/// The commands that act on the cluster: faults, requests, any scenario line, undo and redo.
class FaultCommands final : public QObject
{
    Q_OBJECT

public:
    FaultCommands(const WindowContext& shared, ActionRegistry& actions, QWidget& window);

    /// Executes a scenario line at the cursor.
    void act(const QString& line);

    void askClock();
    void askDisk();
    void askRequestOf(NodeId node);
    void askLinkBetween(NodeId from, NodeId to);

    /// Fills a menu with one entry for each node. For Crash and Pause, a node that is already down
    /// or paused gets the opposite action.
    void fillNodeMenu(QMenu& menu, faults::actions::Verb verb);

    /// Returns the scenario lines of the faults that a node can have at the cursor: "crash n1",
    /// "pause n1".
    [[nodiscard]] QStringList faultLinesFor(NodeId node) const;

    /// Returns why faults cannot be injected, or an empty string if they can.
    [[nodiscard]] QString whyCannotInject() const;
    /// Translates a reason from the engine into the window's language.
    [[nodiscard]] QString translated(const std::string& reason) const;

    void refresh();

signals:
    void statusReported(const QString& sentence);
    void undone(const QString& sentence);
    /// The user wants to pick a link to cut.
    void cutToolRequested();

private:
    bool confirmCrashes(const std::vector<std::string>& lines);
    bool hasTraffic();
    void toggleTraffic();
    void undo();
    void heal();
    void repair();
    void repairAt(const trace::ClusterState& state, EventId at);
    void reportUndo();
    void refreshHistory();
    void refreshCrashAndPause(bool acts, const QString& why);
    void applyToSelectedNode(faults::actions::Verb verb);
    void askPartition();
    void askLink();
    void askLine();
    /// Asks for a text until `lineOf` turns it into a valid scenario line, and executes that line.
    void askAction(const QString& title, const QString& label, const QString& proposal,
                   const std::function<std::string(const std::string&)>& lineOf);
    [[nodiscard]] trace::Life lifeOf(NodeId node) const;

    /// Returns the menu text for an action on a node: "Restart n3 from disk". For a verb without
    /// such a text, returns only the name.
    static QString sentenceOf(faults::actions::Verb verb, const QString& name);
    [[nodiscard]] QString selectedName() const;

    WindowContext m_shared;
    ActionRegistry& m_actions;
    QWidget& m_window;
    common::run::TraceScoped<scenario::parser::LoadTracker> m_traffic{m_shared.run};
    std::optional<session::Branch> m_undone; ///< the branch before an undo in progress
    /// The current verb of the "crash" command.
    faults::actions::Verb m_crashes = faults::actions::Verb::Crash;
    /// The current verb of the "pauseNode" command.
    faults::actions::Verb m_pauses = faults::actions::Verb::Pause;
};

} // namespace lightcone::window

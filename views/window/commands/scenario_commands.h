#pragma once

#include "views/panels/editor/scenario_pane.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/stage/stage.h"

namespace lightcone::window {

class LessonAuthoring;

/// Adds the scenario editor to the stage, and reloads the scenario's file when another program
/// saves it.
class ScenarioCommands final : public QObject
{
    Q_OBJECT

public:
    ScenarioCommands(const WindowContext&, ActionRegistry&, FileCommands&, Stage&,
                     const LessonAuthoring&);

    /// Continues with the pane and the unfinished text of a replaced window.
    void restoreFrom(const ScenarioCommands& old);

private:
    void reload(const QString& text);

    WindowContext m_shared;
    FileCommands& m_files;
    Stage& m_stage;
    panels::editor::ScenarioPane* m_pane;
    QString m_reloaded; ///< the reloaded text, until its run is shown
    bool m_hadWork = false; ///< true if there was unsaved work before the reload
    bool m_hasSkippedReload = false; ///< true if unsaved work has prevented the last reload
};

} // namespace lightcone::window

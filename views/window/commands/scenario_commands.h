#pragma once

#include "views/panels/editor/scenario_pane.h"
#include "views/window/commands/opening/file_commands.h"
#include "views/window/stage/stage.h"

namespace lightcone::window {

class LessonAuthoring;

/// Puts the scenario's text on the stage, and reloads its file when another program saves it.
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
    QString m_reloaded; ///< the file's text, until it runs
    bool m_hadWork = false; ///< unsaved, before that reload
};

} // namespace lightcone::window

#pragma once

#include "views/panels/logs/log_findings_view.h"
#include "views/panels/logs/log_lines_view.h"
#include "views/panels/timeline/timeline.h"
#include "views/window/commands/opening/log_commands.h"
#include "views/window/stage/stage.h"

namespace lightcone::window {

/// The two panels of an imported run: the findings in the column, and the log lines beside the
/// timeline. They are shown only while such a run is open.
class LogPanels final : public QObject
{
    Q_OBJECT

public:
    LogPanels(const WindowContext& shared, Stage& stage, panels::timeline::Timeline& timeline);

    void connectTo(const LogCommands& commands, FileCommands& files, const ActionRegistry& actions);

    /// Shows or hides the panels, depending on the open run.
    void updateVisibility();

    [[nodiscard]] panels::logs::LogDigester& digester() { return m_digester; }
    [[nodiscard]] bool areShown() const;

private:
    void showEventInTimeline(EventId event);

    WindowContext m_shared;
    Stage& m_stage;
    panels::timeline::Timeline& m_timeline;
    panels::logs::LogDigester m_digester;
    panels::logs::LogFindingsView* m_findings;
    panels::logs::LogLinesView* m_lines;

    bool m_shown = false;

    bool m_needsInitialEvent = false; ///< true if the run is new and no event has been chosen yet
};

} // namespace lightcone::window

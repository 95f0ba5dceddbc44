#pragma once

#include "views/logs/findings.h"
#include "views/logs/log_lines.h"
#include "views/timeline/timeline.h"
#include "views/window/commands/log_commands.h"
#include "views/window/parts/dock.h"

#include <QMainWindow>

namespace lightcone::window {

/// The two panels of an imported run. They are there only while such a run is open, in front of the
/// inspector and of the events.
class LogPanels final : public QObject
{
    Q_OBJECT

public:
    struct Beside
    {
        Dock& inspector;
        Dock& events;
        Dock& timelineDock;
        timeline::Timeline& timeline;
    };

    LogPanels(const WindowContext& shared, const Beside& beside, QMainWindow& window);

    void connectTo(const LogCommands& commands, FileCommands& files, const Actions& actions);

    /// Puts the panels in their places, or hides them.
    void place();

    /// The same, also if the person has moved them.
    void reset();

    [[nodiscard]] logs::Digester& digester() { return m_digester; }
    [[nodiscard]] bool areShown() const;

    /// How many percent of the height the panels above the timeline should have.
    [[nodiscard]] int shareAbove() const;

signals:
    /// The panels have come or gone, or the run needs other sizes.
    void rearranged();

private:
    void look(EventId event);

    WindowContext m_shared;
    Beside m_beside;
    QMainWindow& m_window;
    logs::Digester m_digester;
    logs::Findings* m_findings;
    logs::LogLines* m_lines;
    Dock* m_findingsDock;
    Dock* m_linesDock;
    bool m_shown = false;
    int m_share = 0; ///< the last that was asked for; 0 while the panels are away
    bool m_looksFirst = false; ///< the run is new, and nobody has chosen a place in it
};

} // namespace lightcone::window

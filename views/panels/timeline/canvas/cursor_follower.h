#pragma once

#include "views/panels/timeline/canvas/drag.h"
#include "views/panels/timeline/canvas/navigator.h"

namespace lightcone::panels::timeline {

/// Scrolls the viewports so that the cursor stays in view, unless that would disturb the user.
class CursorFollower
{
public:
    /// What the user is doing in the diagram while the cursor moves.
    struct Interaction
    {
        DragMode drag = DragMode::None;
        bool isSelecting = false; ///< true if the diagram itself moves the cursor
    };

    CursorFollower(const common::theme::Cursor& cursor, const common::run::RunView& run,
                   Viewport& viewport, StepViewport& stepViewport, const ModeSelector& mode,
                   Navigator& navigator);

    /// Follows the cursor if it has moved since the previous call.
    void follow(Interaction interaction);

    /// Moves the anchor of the step axis to follow the cursor. `jumped` is false if only time has
    /// passed.
    void followSteps(bool jumped, Interaction interaction);

    /// Makes the next follow() treat the cursor's event as newly selected.
    void forgetEvent() { m_lastEvent = {}; }

    /// Returns the node that was just selected, or the node of the event that was just selected;
    /// otherwise none. Call it once for each change of the cursor, before follow().
    [[nodiscard]] NodeId takeSelectedNode(DragMode drag);

private:
    void followTime(bool jumped);

    const common::theme::Cursor& m_cursor;
    const common::run::RunView& m_run;
    Viewport& m_viewport;
    StepViewport& m_stepViewport;
    const ModeSelector& m_mode;
    Navigator& m_navigator;
    EventId m_lastEvent{};
    Instant m_lastInstant{};
    NodeId m_lastNode{};
};

} // namespace lightcone::panels::timeline

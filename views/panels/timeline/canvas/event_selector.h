#pragma once

#include "views/panels/timeline/canvas/hit_tester.h"

#include <QPointF>

#include <vector>

namespace lightcone::panels::timeline {

/// Moves the cursor, which all views share, and selects requests on behalf of the diagram.
class EventSelector
{
public:
    EventSelector(common::theme::Cursor& cursor, const common::run::RunView& run,
                  const Viewport& viewport, const ModeSelector& mode, const HitTester& hitTester);

    /// True while this class moves the cursor to an event. Receivers of the cursor's signal use it
    /// to tell the user's selection from playback and from other views.
    [[nodiscard]] bool isSelecting() const { return m_isSelecting; }

    /// Selects what was clicked at the point.
    void select(const render::HitTarget& target, QPointF at);

    /// Moves the cursor to the last event at or left of x, within the plot.
    void scrub(double x);

    /// Moves the cursor to the next (`by` > 0) or previous event of the node `on`, or of any node
    /// if `on` is not set.
    void stepEvents(int by, NodeId on);

    /// Selects the node that is `by` lanes below the selected one.
    void stepLanes(int by, std::vector<NodeId> lanes);

    void goToStart();
    void goToEnd();

private:
    enum class NodeSelection { Keep, FromEvent };

    void moveCursor(EventId id, NodeSelection nodeSelection);
    void moveCursorToX(double x);
    void selectRequest(const render::HitTarget& target, double x);
    [[nodiscard]] EventId stepWithReason(EventId send, EventId end) const;
    [[nodiscard]] EventId eventOfOperation(EventId request) const;

    common::theme::Cursor& m_cursor;
    const common::run::RunView& m_run;
    const Viewport& m_viewport;
    const ModeSelector& m_mode;
    const HitTester& m_hitTester;
    bool m_isSelecting = false;
};

} // namespace lightcone::panels::timeline

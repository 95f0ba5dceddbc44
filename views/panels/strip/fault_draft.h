#pragma once

#include "engine/render/timeline/run_strip.h"

#include <Qt>

namespace lightcone::panels::strip {

// In pixels: the distance at which a press becomes a drag, and the minimum width of a time step for
// the mouse and for the keys.
constexpr double dragDistance = 6;
constexpr double mouseStep = 2;
constexpr double keyStep = 6;

/// The part of a fault's bar that is dragged.
enum class DragHandle : std::uint8_t { Whole, Start, End };

/// How many pixels outside a bar its ends can be grabbed, so that a short bar's middle can still be
/// grabbed.
constexpr double handleReach = 5;
DragHandle dragHandleAt(const render::Rect& bar, double x);
Qt::CursorShape cursorOf(DragHandle);

/// Rounds the instant to the nearest multiple of `step`.
Instant snapped(Instant, Duration step);

/// A fault with the changes of an edit in progress.
struct FaultDraft
{
    Instant from{};
    std::optional<Instant> to{}; ///< nullopt if the fault never ends
    NodeId newNode{}; ///< not set if the fault keeps its nodes
    faults::actions::Verb verb = faults::actions::Verb::Other; ///< the kind of a new fault
    bool isDeleted = false;

    /// Returns the draft with the handle moved. The moved time snaps to a multiple of `step`, and
    /// stays within a run that ends at `now`. An end that reaches `now` is removed.
    [[nodiscard]] FaultDraft moved(DragHandle, Duration by, Duration step, Instant now) const;

    /// Moves the fault to `node`. Has no effect on a fault of the whole network.
    void assignToNode(NodeId node, const render::FaultActBar& bar)
    {
        newNode = !bar.act || (bar.node && bar.node != node) ? node : NodeId{};
    }

    friend bool operator==(const FaultDraft&, const FaultDraft&) = default;
};

/// Returns the kind of a new fault: a crash, a pause with Shift, or an isolation with Ctrl.
faults::actions::Verb newFaultVerb(Qt::KeyboardModifiers);

} // namespace lightcone::panels::strip

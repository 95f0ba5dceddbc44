#pragma once

#include "engine/render/timeline/run_strip.h"
#include "engine/session/editing/fault_form.h"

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
/// Each occurrence of a repeated fault has both ends, and a momentary fault has none.
DragHandle dragHandleAt(const render::StripBar&, double x);
Qt::CursorShape cursorOf(DragHandle);

/// Rounds the instant to the nearest multiple of `step`.
Instant snapped(Instant, Duration step);

session::FaultValues valuesOf(const render::StripBar&);

/// Returns the action of a new fault that needs only a node.
faults::actions::Act nodeFaultOf(faults::actions::Verb, const trace::RunInfo&, NodeId);

/// A fault with the changes of an edit in progress.
struct FaultDraft
{
    Instant from{};
    std::optional<Instant> to{}; ///< nullopt if the fault never ends; `from` if it is momentary
    NodeId newNode{}; ///< not set if the fault keeps its nodes
    /// The action of a new fault, or a replacement of the old action.
    std::optional<faults::actions::Act> act{};
    bool closesConnections = false;
    std::optional<faults::actions::Repetition> repetition{};
    bool isDeleted = false;

    /// Returns the draft with the handle moved. The moved time snaps to a multiple of `step`, and
    /// stays within a run that ends at `now`. An end that reaches `now` is removed, unless the
    /// fault repeats or its end was already later.
    [[nodiscard]] FaultDraft moved(DragHandle, Duration by, Duration step, Instant now) const;

    friend bool operator==(const FaultDraft&, const FaultDraft&) = default;
};

/// Returns the kind of a new fault: a crash, a pause with Shift, or an isolation with Ctrl.
faults::actions::Verb newFaultVerb(Qt::KeyboardModifiers);

} // namespace lightcone::panels::strip

#pragma once

#include "engine/render/timeline/run_strip.h"

#include <Qt>

namespace lightcone::panels::strip {

// In pixels: from where a press is a drag, and the least width of a step in time.
constexpr double dragDistance = 6;
constexpr double mouseStep = 2;
constexpr double keyStep = 6;

/// The part of a bar that is moved.
enum class DragHandle : std::uint8_t { Whole, Start, End };

/// Ends can be gripped a little outside of the bar, so that a short bar keeps its middle.
constexpr double handleReach = 5;
DragHandle dragHandleAt(const render::Rect& bar, double x);
Qt::CursorShape cursorOf(DragHandle);

/// The nearest multiple of `step`.
Instant snapped(Instant, Duration step);

/// A fault as the user wants it.
struct FaultDraft
{
    Instant from{};
    std::optional<Instant> to{}; ///< nothing: it does not end
    NodeId newNode{}; ///< none: it keeps its nodes
    faults::actions::Verb verb = faults::actions::Verb::Other; ///< of a new fault
    bool isDeleted = false;

    /// What moves lands on a multiple of `step`, within a run that ends at `now`. An end that
    /// reaches `now` is removed.
    [[nodiscard]] FaultDraft moved(DragHandle, Duration by, Duration step, Instant now) const;

    /// A fault of the whole network takes no node.
    void assignToNode(NodeId node, const render::FaultActBar& bar)
    {
        newNode = !bar.act || (bar.node && bar.node != node) ? node : NodeId{};
    }

    friend bool operator==(const FaultDraft&, const FaultDraft&) = default;
};

/// The kind of a new fault: a crash, with Shift a pause, with Ctrl an isolation.
faults::actions::Verb newFaultVerb(Qt::KeyboardModifiers);

} // namespace lightcone::panels::strip

#pragma once

#include "engine/render/timeline/timeline.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::render {

/// A possible next event, which manual stepping draws to the right of the cursor.
struct PendingMark
{
    std::size_t index = 0; ///< becomes HitTarget::count
    NodeId node{}; ///< where the event would happen
    EventId message{}; ///< set for a message in flight, which gets an arrow from its Send
    std::string label{};
    ColorRole color = ColorRole::Calm;
    bool isFaint = false; ///< true for a heartbeat, or a message that would not arrive
    bool isSelected = false;
};

/// Which steps a picture shows.
struct StepAxisView
{
    EventId last = trace::newestEvent; ///< later events are not shown
    Instant now{}; ///< how far time has passed after `last`
    EventId anchor{}; ///< none: the end of the run is at the right edge
    double x = 0; ///< the anchor's position, unless that would leave an edge of the picture empty
    double spacingFactor = 1; ///< stretches the arrows
    /// Ranges of events (first, last) in which routine messages are not folded.
    std::vector<std::pair<EventId, EventId>> unfolded{};
    /// If set, these events are drawn after the end of the run, the first ones leftmost.
    std::optional<std::vector<PendingMark>> pending{};

    [[nodiscard]] bool isPending(EventId message) const;
};

struct StepAxisPicture
{
    TimeScale scale; ///< has `steps` set, unless the run has no events
    Drawing drawing;
    double extent = 0; ///< where the last label or arrow ends, if the picture shows the run's end
};

/// Draws the space-time diagram on the "Steps" axis. Events keep their order and get the space that
/// their labels need. Idle time, including its heartbeats, shrinks to a narrow band. Under load
/// only some requests have labels. `size` supplies the width, height and gutter.
StepAxisPicture drawStepTimeline(const TimelineIndex&, const TimeScale& size, const StepAxisView&,
                                 const TimelineOptions&, const TextMeasure&);

} // namespace lightcone::render

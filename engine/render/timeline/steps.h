#pragma once

#include "engine/render/timeline/timeline.h"

#include <utility>
#include <vector>

namespace lightcone::render {

/// Which steps a picture shows.
struct StepAxisView
{
    EventId last = trace::newestEvent; ///< later events are not shown
    Instant now{}; ///< how far time has passed after `last`
    EventId anchor{}; ///< none: the end of the run is at the right edge
    double x = 0; ///< of the anchor, unless that would leave an edge of the picture empty
    double spacingFactor = 1; ///< stretches the arrows
    /// First and last events between which routine messages are not folded.
    std::vector<std::pair<EventId, EventId>> unfolded{};
};

struct StepAxisPicture
{
    TimeScale scale; ///< with its steps, unless the run has no events
    Drawing drawing;
    double extent = 0; ///< where the last words or arrows end, if the picture shows the end
};

/// The space-time diagram on the axis "Steps". Events keep their order and get the room that their
/// labels need. Idle time shrinks to a band, and takes the heartbeats with it. Under load only
/// some requests have words. `size` gives width, height and gutter.
StepAxisPicture drawStepTimeline(const TimelineIndex&, const TimeScale& size, const StepAxisView&,
                                 const TimelineOptions&, const TextMeasure&);

} // namespace lightcone::render

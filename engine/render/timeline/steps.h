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
    double x = 0; ///< the anchor's position, unless that would leave an edge of the picture empty
    double spacingFactor = 1; ///< stretches the arrows
    /// Ranges of events (first, last) in which routine messages are not folded.
    std::vector<std::pair<EventId, EventId>> unfolded{};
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

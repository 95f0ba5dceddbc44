#pragma once

#include "engine/render/drawing/highlight.h"
#include "engine/render/timeline/timeline.h"

namespace lightcone::render {

struct RecentStepsOptions
{
    double width = 940;
    double height = 340;
    EventId last{}; ///< later events are not shown
    Instant now{}; ///< at or after `last`
    Highlight highlight{};
    Vocabulary vocabulary{};
    /// For a lesson that shows the operations' order.
    std::shared_ptr<const Linearization> linearization{};
    std::shared_ptr<const trace::StateSource> states{}; ///< without states, no box names an entry
};

/// Draws the timeline as a lesson shows it: all lanes, and as many steps up to `last` as fit.
Drawing drawRecentSteps(const TimelineIndex&, const RecentStepsOptions&, const TextMeasure&);

} // namespace lightcone::render

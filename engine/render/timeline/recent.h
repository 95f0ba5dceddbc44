#pragma once

#include "engine/render/drawing/highlight.h"
#include "engine/render/timeline/steps.h"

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

/// Like drawRecentSteps(), but for any part of the run. Steps after the options' `last` are faint.
StepAxisPicture drawStepsInView(const TimelineIndex&, const RecentStepsOptions&,
                                const StepAxisView&, const TextMeasure&);

/// Draws all steps up to `last` in wrapped rows. Returns nullopt if the run is too long for that.
std::optional<Drawing> drawAllSteps(const TimelineIndex&, const RecentStepsOptions&,
                                    const TextMeasure&);

} // namespace lightcone::render

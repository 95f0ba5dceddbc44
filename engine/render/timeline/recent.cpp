#include "engine/render/timeline/recent.h"

#include "engine/render/timeline/steps.h"

namespace lightcone::render {

Drawing drawRecentSteps(const TimelineIndex& index, const RecentStepsOptions& recent,
                        const TextMeasure& measure)
{
    TimelineOptions options;
    options.selected = recent.last;
    options.cursor = recent.now;
    options.vocabulary = recent.vocabulary;
    options.highlight = recent.highlight;
    options.linearization = recent.linearization;
    options.states = recent.states;
    options.lesson = true;
    options.steps = true;
    options.lanes = allLanes(index, options);
    const TimeScale size{.width = recent.width,
                         .height = recent.height,
                         .gutter = gutterWidthFor(index, options, measure)};
    return drawStepTimeline(index, size, {recent.last, recent.now}, options, measure).drawing;
}

} // namespace lightcone::render

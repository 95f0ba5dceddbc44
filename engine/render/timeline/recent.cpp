#include "engine/render/timeline/recent.h"

namespace lightcone::render {
namespace {

TimelineOptions timelineOptionsOf(const TimelineIndex& index, const RecentStepsOptions& recent)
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
    return options;
}

} // namespace

Drawing drawRecentSteps(const TimelineIndex& index, const RecentStepsOptions& recent,
                        const TextMeasure& measure)
{
    return drawStepsInView(index, recent, {recent.last, recent.now}, measure).drawing;
}

StepAxisPicture drawStepsInView(const TimelineIndex& index, const RecentStepsOptions& recent,
                                const StepAxisView& view, const TextMeasure& measure)
{
    auto options = timelineOptionsOf(index, recent);
    options.fadesAfterCursor = view.last > recent.last;
    const TimeScale size{.width = recent.width,
                         .height = recent.height,
                         .gutter = gutterWidthFor(index, options, measure)};
    return drawStepTimeline(index, size, view, options, measure);
}

std::optional<Drawing> drawAllSteps(const TimelineIndex& index, const RecentStepsOptions& recent,
                                    const TextMeasure& measure)
{
    auto options = timelineOptionsOf(index, recent);
    options.selected = {};
    options.showCursor = false;
    return recent.last ? drawStepFigure(index, {EventId(1), recent.last}, options, measure)
                       : std::nullopt;
}

} // namespace lightcone::render

#include "engine/render/timeline/timeline_svg.h"

#include "engine/render/drawing/svg.h"
#include "engine/render/timeline/guesses.h"
#include "engine/render/timeline/steps.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace lightcone::render {

namespace {

/// The steps from `first` to `last` in a picture that is as wide as they need; nothing if they do
/// not fit into the scale.
std::optional<Drawing> wholeSteps(const TimelineIndex& index, TimeScale scale, EventId first,
                                  EventId last, const TimelineOptions& options,
                                  const TextMeasure& measure)
{
    const StepAxisView view{last, options.cursor, first, scale.gutter + 16};
    const auto widest = drawStepTimeline(index, scale, view, options, measure);
    if (!widest.scale.steps->showsEnd) {
        return std::nullopt;
    }
    // What comes before `first` may have filled the left side.
    const double unused = widest.scale.x(first, index.trace()[first].at) - view.x;
    scale.width = std::min(scale.width, std::max(900.0, std::ceil(widest.extent - unused + 12)));
    return drawStepTimeline(index, scale, view, options, measure).drawing;
}

/// A picture that is handed on explains its guesses itself, in a line below it.
Drawing withKeyOfGuesses(Drawing drawing, const trace::RunInfo& about, const Vocabulary& vocabulary)
{
    if (const auto key = legendOfGuesses(drawing, about, vocabulary); !key.empty()) {
        drawing.height += 20;
        drawing.add(TextItem{{4, drawing.height - 6}, key, ColorRole::Muted, 11.5});
    }
    return drawing;
}

Drawing wholeOverview(const trace::TracePtr& trace, const SvgOptions& requested, EventId last,
                      const std::vector<std::uint32_t>* matches, const TextMeasure& measure)
{
    auto options = *requested.overview;
    options.vocabulary = requested.timelineOptions.vocabulary;
    options.matches = matches;
    const auto lanes =
        static_cast<double>(std::min<std::size_t>(trace->about().members.size(), 30));
    const auto end = (*trace)[last].at;
    const OverviewViewport room{requested.first ? (*trace)[requested.first].at : Instant{},
                                last.value < trace->size() ? end : std::max(end, options.now),
                                requested.width > 0 ? requested.width : 1100,
                                requested.height > 0 ? requested.height : 170 + 30 * lanes};
    return drawOverview(trace, room, options, measure);
}

} // namespace

Result<Drawing> timelinePicture(const trace::TracePtr& trace, const SvgOptions& requested,
                                const TextMeasure& measure)
{
    TimelineIndex index(trace, requested.hidden);
    index.grow();
    if (index.size() == 0) {
        return fail("there is nothing to draw: the run has no events");
    }
    const auto first = requested.first ? requested.first : EventId(1);
    const auto last =
        requested.last ? std::min(requested.last, EventId(index.size())) : EventId(index.size());
    if (first > last) {
        return fail("there is nothing to draw: the run has " + std::to_string(index.size())
                    + " events, but the range begins at event " + std::to_string(first.value));
    }
    auto options = requested.timelineOptions;
    options.lanes = allLanes(index, options);
    options.scroll = 0;
    if (options.lightCone) {
        const auto cone = CausalCone::of(index, options.selected);
        options.cone = options.pastOnly ? cone.past() : cone;
        options.lightCone = static_cast<bool>(cone.apex());
    }
    std::vector<std::uint32_t> matches;
    if (requested.where) {
        forEach(*trace, EventId(1), last, [&](EventId id, const trace::Event& event) {
            if (requested.where(id, event)) {
                matches.push_back(static_cast<std::uint32_t>(id.value));
            }
        });
        options.matches = &matches;
    }
    if (requested.overview) {
        return wholeOverview(trace, requested, last, options.matches, measure);
    }
    options.showCursor = false;
    options.cursor = (*trace)[last].at;
    TimeScale scale;
    scale.folds = requested.folds;
    scale.gutter = gutterWidthFor(index, options, measure);
    const auto events = static_cast<double>(last.value - first.value + 1);
    scale.width = requested.width > 0
        ? requested.width
        : std::clamp(std::round(scale.gutter + 5 * events), 900.0, 4000.0);
    const auto lanes = static_cast<double>(options.lanes.size());
    scale.height = requested.height > 0 ? requested.height : 46 + lanes * (lanes > 24 ? 30 : 58);
    if (options.steps) {
        auto room = scale;
        room.width = requested.width > 0 ? requested.width : 12'000;
        if (auto drawing = wholeSteps(index, room, first, last, options, measure)) {
            return withKeyOfGuesses(std::move(*drawing), trace->about(), options.vocabulary);
        }
    }
    const auto from = requested.first ? (*trace)[first].at : Instant{};
    scale = scale.fitted(from, std::max((*trace)[last].at, from + Duration(1)));
    return withKeyOfGuesses(drawTimeline(index, scale, options, measure), trace->about(),
                            options.vocabulary);
}

Result<std::string> timelineSvg(const trace::TracePtr& trace, const SvgOptions& requested)
{
    const auto drawing = timelinePicture(trace, requested, SvgMeasure());
    if (!drawing) {
        return drawing.error();
    }
    const auto& title = trace->about().card.title;
    return Result<std::string>(
        boost::system::in_place_value,
        toSvg(*drawing, requested.palette, title.empty() ? "Timeline" : title + ", timeline"));
}

} // namespace lightcone::render

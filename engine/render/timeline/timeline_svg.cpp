#include "engine/render/timeline/timeline_svg.h"

#include "engine/render/timeline/guesses.h"
#include "engine/render/timeline/steps.h"

#include <algorithm>
#include <cmath>
#include <optional>

namespace lightcone::render {

namespace {

constexpr std::size_t maxFigureRows = 100;

/// Adds a legend line that explains the markers for guessed arrows and causes, so that an exported
/// picture can be understood on its own.
Drawing withKeyOfGuesses(Drawing drawing, const trace::RunInfo& about, const Vocabulary& vocabulary)
{
    if (const auto key = legendOfGuesses(drawing, about, vocabulary); !key.empty()) {
        drawing.height += 20;
        drawing.add(TextItem{{4, drawing.height - 6}, key, ColorRole::Muted, 11.5});
    }
    return drawing;
}

std::vector<NodeId> lanesOf(const TimelineIndex& index, TimelineOptions options,
                            const SvgOptions& requested)
{
    // A figure of steps chooses among all clients those that act in its range.
    options.clients = options.steps ? ClientLaneMode::Apart : options.clients;
    auto lanes = allLanes(index, options);
    if (!requested.showsClients) {
        std::erase_if(lanes, [](NodeId lane) { return isClient(lane) || lane == clientsLane; });
    }
    return lanes;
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
    options.steps = requested.axis != FigureAxis::Time;
    options.lanes = lanesOf(index, options, requested);
    options.scroll = 0;
    options.fadesAfterCursor = false;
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
    if (options.steps) {
        StepFigure figure{requested.first, last};
        figure.width = requested.width > 0 ? requested.width : figure.width;
        if (requested.axis == FigureAxis::Steps || isSteppedManually(*trace, first, last)) {
            figure.maxRows = maxFigureRows;
            figure.maxEvents = maxFigureRows * 500;
        }
        if (auto drawing = drawStepFigure(index, figure, options, measure)) {
            return withKeyOfGuesses(std::move(*drawing), trace->about(), options.vocabulary);
        }
        if (requested.axis == FigureAxis::Steps) {
            return fail("the steps need more than " + std::to_string(maxFigureRows)
                        + " rows: expected a shorter range, or the time axis");
        }
        options.steps = false;
        options.lanes = lanesOf(index, options, requested);
    }
    TimeScale scale;
    scale.folds = requested.folds;
    scale.gutter = gutterWidthFor(index, options, measure);
    const auto events = static_cast<double>(last.value - first.value + 1);
    scale.width = requested.width > 0
        ? requested.width
        : std::clamp(std::round(scale.gutter + 5 * events), 900.0, 4000.0);
    const auto lanes = static_cast<double>(options.lanes.size());
    scale.height = requested.height > 0 ? requested.height : 46 + lanes * (lanes > 24 ? 30 : 58);
    const auto from = requested.first ? (*trace)[first].at : Instant{};
    scale = scale.fitted(from, std::max((*trace)[last].at, from + Duration(1)));
    return withKeyOfGuesses(drawTimeline(index, scale, options, measure), trace->about(),
                            options.vocabulary);
}

} // namespace lightcone::render

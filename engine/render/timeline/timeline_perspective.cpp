#include "engine/render/algorithm/rule_template.h"
#include "engine/render/causes/perspective.h"
#include "engine/render/timeline/timeline_frame.h"

#include <algorithm>

/// Greys out the events that are outside the causal past of the observing node.
namespace lightcone::render {

void drawPerspective(TimelineFrame& frame)
{
    constexpr double clearance = 5; ///< keeps the last event of the past out of the grey area
    const auto& seen = frame.options.perspective;
    if (!seen || frame.options.lanes.empty()) {
        return;
    }
    const auto& scale = frame.scale;
    std::map<NodeId, double> borders;
    for (const auto node : frame.index.index().nodes()) {
        const auto last = std::min(seen->past.endOfPast(node), frame.lastKnown);
        auto& border = borders.try_emplace(frame.laneOf(node), scale.gutter).first->second;
        border = last ? std::max(border, frame.edgeOf(last, true) + clearance) : border;
    }
    auto& own = borders[frame.laneOf(seen->observer)];
    own = std::max(scale.steps ? own : 0,
                   scale.x(std::min(frame.options.selected, frame.lastKnown), frame.options.cursor)
                       + clearance);

    std::vector<Point> border;
    for (const auto lane : frame.options.lanes) {
        const double x =
            std::clamp(borders[lane], scale.gutter, std::max(scale.gutter, scale.width));
        const double reach = 0.3 * frame.laneLayout.spacing;
        border.push_back({x, frame.laneYOf(lane) - reach});
        border.push_back({x, frame.laneYOf(lane) + reach});
    }
    border.insert(border.begin(), {border.front().x, std::min(border.front().y, 20.0)});
    border.push_back({border.back().x, std::max(border.back().y, scale.height)});
    auto area = border;
    area.push_back({scale.width, border.back().y});
    area.push_back({scale.width, border.front().y});
    for (const Fill fill : {Fill{ColorRole::Background, 0.62}, Fill{ColorRole::Muted, 0.13}}) {
        frame.drawing.add(PathItem{area, {fill.color, 0}, true, fill, true});
    }

    const auto& words = frame.options.vocabulary;
    const auto text = fillPlaceholders(words.translate("grey: no message from here has reached {}"),
                                       {displayNameOf(frame.trace.about(), seen->observer, words)});
    frame.drawing.add(PathItem{std::move(border), {ColorRole::Cursor, 1.4}});
    const double width = frame.measure.width(text, Typeface::UiBold, 11.5);
    const Rect plate{scale.width - width - 16, scale.height - 19, width + 12, 18};
    if (plate.x > scale.gutter) {
        frame.drawing.add(RectItem{plate, 4, {ColorRole::Background, 0.9}});
        frame.drawing.add(
            TextItem{{plate.x + 6, plate.y + 13}, text, ColorRole::Muted, 11.5, Typeface::UiBold});
    }
}

} // namespace lightcone::render

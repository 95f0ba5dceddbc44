#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/guessed_causes.h"

#include <algorithm>
#include <cmath>

/// Draws event dots, event density and filter matches on the lanes.
namespace lightcone::render {

using trace::Kind;

namespace {

/// The first event of each column of the density strips.
std::vector<EventId> columnStarts(const TimelineFrame& frame, double column)
{
    std::vector<EventId> starts;
    for (const double x : columnEdges(frame.scale.gutter, frame.scale.width + column, column)) {
        starts.push_back(frame.index.firstAtOrAfter(frame.scale.at(x)));
    }
    return starts;
}

/// Draws the lane's event count per pixel column, as bars with four possible heights.
void drawDensity(TimelineFrame& frame, NodeId node, double y, double column,
                 const std::vector<EventId>& starts)
{
    const auto& index = frame.index.index();
    const auto positions = index.positionsOf(node, starts);
    std::uint64_t maximum = 1;
    for (std::size_t i = 0; i + 1 < positions.size(); ++i) {
        maximum = std::max(maximum, positions[i + 1] - positions[i]);
    }
    const auto stepOf = [&](std::uint64_t count) {
        const double share =
            std::log1p(static_cast<double>(count)) / std::log1p(static_cast<double>(maximum));
        return count == 0 ? 0 : std::max(1, static_cast<int>(std::lround(share * 4)));
    };
    const double tallest = std::clamp(frame.laneLayout.spacing * 0.4, 4.0, 16.0);
    for (std::size_t i = 0; i + 1 < positions.size();) {
        const int step = stepOf(positions[i + 1] - positions[i]);
        auto end = i + 1;
        while (end + 1 < positions.size() && stepOf(positions[end + 1] - positions[end]) == step) {
            ++end;
        }
        if (step > 0) {
            const HitTarget target{
                HitTarget::Kind::Bundle,       index.eventOf(node, positions[i]),      node, node,
                positions[end] - positions[i], index.eventOf(node, positions[end] - 1)};
            const double height = std::round(tallest * step / 4);
            const double x = frame.scale.gutter + static_cast<double>(i) * column;
            const double width = static_cast<double>(end - i) * column;
            frame.drawing.add(
                RectItem{{x, std::round(y - height / 2), width, height}, 0, {ColorRole::Text, 0.3}},
                target, frame.isDimmingActive());
        }
        i = end;
    }
}

/// Draws the marker of one event. `free` is the x at which the lane's previous dot ends.
void drawDot(TimelineFrame& frame, EventId id, double y, double& free)
{
    const auto& event = frame.trace[id];
    const double x = frame.scale.x(id, event.at);
    const HitTarget target{HitTarget::Kind::Event, id, event.node, event.peer};
    const bool dimmed = frame.isDimmingActive() && !frame.isHighlighted(id);
    if (!frame.shows(id)) {
        return;
    }
    switch (event.kind) {
    case Kind::Send:
    case Kind::Duplicate:
        if (x >= free && !frame.index.hides(event) && !trace::isCauseGuessed(frame.trace, id)) {
            frame.drawing.add(EllipseItem{{x, y}, 2.2, 2.2, {ColorRole::Muted}}, target, dimmed);
            free = x + 1;
        }
        break;
    case Kind::Start:
    case Kind::Timer:
        if (!trace::capabilitiesOf(frame.trace.about())
                 .seesRequests) { // polls get small dots, to keep the role band visible
            frame.drawing.add(EllipseItem{{x, y}, 1.2, 1.2, {ColorRole::Muted}}, target, dimmed);
            break;
        }
        frame.drawing.add(
            EllipseItem{
                {x, y}, 3.4, 3.4, {ColorRole::Background}, true, {ColorRole::Muted, 1.4}, true},
            target, dimmed);
        break;
    case Kind::Write:
    case Kind::Sync: {
        const double height = event.kind == Kind::Sync ? 6 : 4;
        frame.drawing.add(
            RectItem{{x - 0.75, y + 5, 1.5, height},
                     0,
                     {event.kind == Kind::Sync ? ColorRole::Good : ColorRole::Muted, 0.8}},
            target, dimmed);
        break;
    }
    default:
        break;
    }
}

} // namespace

void drawEvents(TimelineFrame& frame)
{
    const auto& index = frame.index.index();
    const double plot = std::max(1.0, frame.scale.width - frame.scale.gutter);
    const auto lanes =
        static_cast<double>(std::max<std::size_t>(1, frame.laneY.size() + frame.groupLanes.size()));
    const double column = std::ceil(std::max(3.0, plot * lanes / maxTicks));
    std::vector<EventId> starts;
    auto nodes = frame.options.lanes;
    for (const auto& group : frame.options.groups) {
        nodes.insert(nodes.end(), group.begin() + 1, group.end());
    }
    for (const auto node : nodes) {
        const double y = frame.yOf(node).value_or(0);
        const bool ofClients = isClient(node) || node == clientsLane;
        if (y < rulerHeight - 4 || y > frame.scale.height || ofClients) {
            continue;
        }
        std::uint64_t count = 0;
        for (const auto& range : frame.unfolded) {
            count += index.positionOf(node, range.end) - index.positionOf(node, range.begin);
        }
        if (static_cast<double>(count) > std::min(plot / 2, 2 * maxTicks / lanes)) {
            if (starts.empty()) {
                starts = columnStarts(frame, column);
            }
            drawDensity(frame, node, y, column, starts);
            continue;
        }
        double free = -1e300;
        for (const auto& range : frame.unfolded) {
            const auto end = index.positionOf(node, range.end);
            for (auto position = index.positionOf(node, range.begin); position < end; ++position) {
                drawDot(frame, index.eventOf(node, position), y, free);
            }
        }
    }
}

void drawMatches(TimelineFrame& frame)
{
    if (frame.options.matches == nullptr) {
        return;
    }
    const auto& matches = *frame.options.matches;
    const auto [low, high] = TimelineIndex::indexRangeOf(matches, frame.first, frame.last);
    constexpr double column = 3;
    double free = -1e300;
    const bool few = high - low <= 2000;
    const auto step = std::max<std::size_t>(1, (high - low) / 20'000);
    for (auto i = low; i < high; i += step) {
        const EventId id(matches[i]);
        const double x = frame.xOf(id);
        const auto& event = frame.trace[id];
        if (x >= free) {
            const auto beyond = frame.index.firstAtOrAfter(frame.scale.at(x + column));
            const auto [from, to] =
                TimelineIndex::indexRangeOf(matches, id, std::max(id, EventId(beyond.value - 1)));
            frame.drawing.add(RectItem{{x - 1, frame.scale.steps ? 17.0 : 23.0, column - 1,
                                        frame.scale.steps ? 3.0 : 5.0},
                                       0,
                                       {ColorRole::Cursor, 0.9}},
                              {HitTarget::Kind::Bundle,
                               id,
                               {},
                               {},
                               to - from,
                               EventId(matches[std::max(to, 1UL) - 1])});
            free = x + column;
        }
        const auto y = frame.yOf(event.node);
        // On the "Steps" axis, the boxes that do not match are dimmed instead.
        if (few && y && *y >= rulerHeight - 4 && !frame.scale.steps) {
            frame.drawing.add(RectItem{{x - 1, *y - 7, 2, 14}, 0, {ColorRole::Cursor}},
                              {HitTarget::Kind::Event, id, event.node, event.peer});
        }
    }
}

} // namespace lightcone::render

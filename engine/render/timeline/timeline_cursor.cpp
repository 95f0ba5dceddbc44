#include "engine/render/timeline/timeline_frame.h"

#include <algorithm>

namespace lightcone::render {
namespace {

/// Draws the cursor on the "Steps" axis. The selected step gets an outline, because a vertical line
/// would cross the boxes. The line is drawn only at the end of the run and in idle time.
void drawCursorOnSteps(Drawing& drawing, const trace::Trace& trace, std::uint64_t events,
                       const TimeScale& scale, const TimelineOptions& options)
{
    const auto& axis = *scale.steps;
    const auto selected = options.selected;
    const bool hasEvent = selected && selected.value <= events;
    const auto* box = hasEvent ? axis.boxOf(trace, selected) : nullptr;
    if (box != nullptr && box->x >= scale.gutter && box->x + box->width <= scale.width
        && box->y >= rulerHeight - 4) {
        drawing.add(RectItem{box->grown(2.5), 7, {}, false, {ColorRole::Cursor, 1.6}, true},
                    {HitTarget::Kind::Event, selected, trace[selected].node, trace[selected].peer});
    }
    const auto& present = axis.positions.back();
    const bool isAtEnd = present.event.value == selected.value + 1 && options.cursor >= present.at;
    const double x = isAtEnd ? present.x : scale.x(selected, options.cursor);
    if (x < scale.gutter - 1 || x > scale.width + 1) {
        return;
    }
    const auto rows = roundRowsFor(trace.about(), options, scale.height);
    const double top = 24 + rows.height();
    const bool isIdle = std::ranges::any_of(
        axis.idle, [x](const auto& idle) { return x >= idle.left && x <= idle.right; });
    const HitTarget cursor{HitTarget::Kind::Cursor, selected};
    if (isAtEnd || isIdle) {
        drawing.add(LineItem{{x, top + (isAtEnd ? 0 : 8)},
                             {x, scale.height - (isAtEnd ? 0 : 14)},
                             {ColorRole::Cursor, 1.4}},
                    cursor);
    }
    if (!isIdle) {
        drawing.add(IconItem{IconKind::Pointer, {x, top}, 10, ColorRole::Cursor}, cursor);
    }
}

} // namespace

Drawing drawTimelineCursor(const trace::Trace& trace, std::uint64_t events, const TimeScale& scale,
                           const TimelineOptions& options)
{
    Drawing drawing{scale.width, scale.height, {}};
    if (hasWholeStage(options)) {
        return drawing;
    }
    if (scale.steps) {
        drawCursorOnSteps(drawing, trace, events, scale, options);
        return drawing;
    }
    const double x = scale.x(options.cursor);
    if (x < scale.gutter - 1 || x > scale.width + 1) {
        return drawing;
    }
    const HitTarget cursor{HitTarget::Kind::Cursor, options.selected};
    drawing.add(LineItem{{x, 18}, {x, scale.height}, {ColorRole::Cursor, 1.4}, false}, cursor);
    drawing.add(IconItem{IconKind::Pointer, {x, 21}, 12, ColorRole::Cursor}, cursor);
    const auto selected = options.selected;
    if (!selected || selected.value > events) {
        return drawing;
    }
    const auto& event = trace[selected];
    auto lane = std::ranges::find(options.lanes, options.laneOf(event.node));
    if (lane == options.lanes.end() && isClient(event.node)) {
        lane = std::ranges::find(options.lanes, clientsLane);
    }
    const double at = scale.x(event.at);
    if (lane == options.lanes.end() || at < scale.gutter || at > scale.width) {
        return drawing;
    }
    const auto lanes = layOutLanes(trace.about(), options, scale.height);
    const double y =
        lanes.y(static_cast<std::size_t>(lane - options.lanes.begin()), options.scroll);
    if (y >= rulerHeight - 4) {
        drawing.add(
            EllipseItem{
                {at, y}, 8, 8, {ColorRole::Cursor, 0.15}, true, {ColorRole::Cursor, 2}, true},
            {HitTarget::Kind::Event, selected, event.node, event.peer});
    }
    return drawing;
}

} // namespace lightcone::render

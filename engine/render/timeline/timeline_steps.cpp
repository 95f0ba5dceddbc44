#include "engine/render/diagram/diagram_painter.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/steps_parts.h"

#include <algorithm>

/// Draws the message diagram's boxes and rounds on the time axis, where there is space for them.
namespace lightcone::render {
namespace {

constexpr std::uint64_t maxEventsWithBoxes = 600;

/// Moves the tails of the step's arrows to the right edge of its box, if all arrows then still
/// point forwards. Returns false, and moves nothing, if a line would cross this box or an earlier
/// one.
bool leadArrowsAround(TimelineFrame& frame, const std::vector<EventId>& messages, const Rect& box,
                      const std::vector<Rect>& earlierBoxes)
{
    const double right = box.x + box.width;
    std::vector<std::pair<std::size_t, Point>> moved;
    for (const auto message : messages) {
        const auto line = frame.lineOfMessage.find(message);
        if (line == frame.lineOfMessage.end()) {
            continue;
        }
        const auto [tail, head] = frame.lines[line->second];
        if (tail.x < right && head.x >= right + 4) {
            moved.emplace_back(line->second, tail);
            frame.lines[line->second].first.x = right;
        }
    }
    const auto crossesEarlierBox = [&](const auto& each) {
        const auto& line = frame.lines[each.first];
        return std::ranges::any_of(earlierBoxes, [&](const Rect& earlier) {
            return crossesRect(line.first, line.second, earlier);
        });
    };
    // Arrows may touch the box's padding.
    const bool isClear = !frame.isCrossed({box.x + 5, box.y + 2, box.width - 10, box.height - 4})
        && std::ranges::none_of(moved, crossesEarlierBox);
    for (const auto& [index, tail] : moved) {
        frame.lines[index].first = isClear ? frame.lines[index].first : tail;
    }
    return isClear;
}

void drawBoxes(TimelineFrame& frame, const MessageDiagram& diagram)
{
    const auto& lanes = frame.laneLayout;
    auto geometry = diagramGeometryFor(frame.options.lanes.size(), lanes.y(0, frame.options.scroll),
                                       lanes.spacing, frame.scale.height, {});
    geometry.fontSize = 10.5;
    geometry.lanes.boxHeight = std::min(geometry.lanes.boxHeight, 17.0);
    std::vector<std::vector<EventId>> messagesOf(diagram.steps.size());
    for (const auto& arrow : diagram.arrows) {
        if (arrow.source) {
            messagesOf[*arrow.source].push_back(arrow.hitTarget.event);
        }
    }
    std::vector<Rect> boxes;
    for (std::size_t i = 0; i < diagram.steps.size(); ++i) {
        const auto& step = diagram.steps[i];
        // Skip faults and clients, which are already drawn as icons and bars.
        if (!step.lane || step.icon || step.texts.empty()
            || isClient(frame.trace[step.event].node)) {
            continue;
        }
        auto placed = shapeOfStep(step, geometry, frame.measure);
        placed.rect.x = frame.xOf(step.event);
        placed.rect.y += geometry.lanes.y(*step.lane);
        const auto next = std::find_if(
            diagram.steps.begin() + static_cast<std::ptrdiff_t>(i) + 1, diagram.steps.end(),
            [&](const DiagramStep& each) { return each.lane == step.lane; });
        const double limit =
            next != diagram.steps.end() ? frame.xOf(next->event) - 4 : frame.scale.width;
        if (placed.isDot || placed.rect.x < frame.scale.gutter || placed.rect.y < rulerHeight
            || placed.rect.y + placed.rect.height > frame.scale.height
            || placed.right() > std::min(limit, frame.scale.width)
            || !frame.labels.isFree(placed.rect)
            || !leadArrowsAround(frame, messagesOf[i], placed.rect, boxes)) {
            continue;
        }
        frame.labels.reserve(placed.rect);
        boxes.push_back(placed.rect);
        frame.namedEvents.insert(step.event);
        for (const auto& text : step.texts) {
            frame.namedEvents.insert(text.hitTarget.event);
        }
        frame.namedEvents.insert(messagesOf[i].begin(), messagesOf[i].end());
        paintStep(frame.drawing, step, placed, {0, frame.scale.gutter, frame.scale.width},
                  frame.measure);
    }
}

/// Draws each round as a label and a line in the row of the landmarks.
void drawRounds(TimelineFrame& frame, const MessageDiagram& diagram)
{
    constexpr double size = 10.5;
    for (std::size_t i = 0; i < diagram.rounds.size(); ++i) {
        const auto& round = diagram.rounds[i];
        const double left = frame.xOf(round.begin);
        const double right = std::max(round.end ? frame.xOf(round.end) : frame.right, left + 2);
        const bool isDimmed = round.prominence == Prominence::Dimmed;
        const auto tryLabel = [&](const std::string& text) {
            return frame.tryDrawLabel({left + 2, landmarkRowY + 3}, text, round.color, size,
                                      Typeface::UiBold, round.hitTarget, isDimmed);
        };
        if (!(!round.result.empty() && tryLabel(round.title + ": " + round.result))
            && !tryLabel(round.title)) {
            continue;
        }
        frame.drawClippedLine({left, rulerHeight}, {right, rulerHeight},
                              {round.color, 1.6, round.end ? Dash::Solid : Dash::Dashed}, false,
                              round.hitTarget, isDimmed);
        for (const auto& arrow : diagram.arrows) {
            if (std::ranges::contains(arrow.rounds, i)) {
                frame.namedEvents.insert(arrow.hitTarget.event);
            }
        }
    }
}

} // namespace

void drawStepsInTime(TimelineFrame& frame)
{
    if (!frame.last || frame.eventsInView() > maxEventsWithBoxes || frame.laneLayout.spacing < 24
        || frame.showsHistory()) {
        return;
    }
    std::vector<EventId> events;
    for (const auto& range : frame.unfolded) {
        for (auto id = range.begin; id < range.end; ++id.value) {
            events.push_back(id);
        }
    }
    const auto diagram = diagramOfEvents(frame, events, true);
    drawRounds(frame, diagram);
    drawBoxes(frame, diagram);
}

} // namespace lightcone::render

#include "engine/describe/utf8.h"
#include "engine/render/timeline/anomaly.h"
#include "engine/render/timeline/timeline_frame.h"

#include <algorithm>

namespace lightcone::render {

namespace {

constexpr double annotationSize = 11.5;
constexpr double annotationLine = 15;

/// Wraps a text at spaces, or anywhere if it has no spaces. A long text is cut off with "…".
std::vector<std::string> annotationLines(std::string_view text)
{
    constexpr std::size_t longest = 44; // bytes
    constexpr std::size_t maximum = 6;
    std::vector<std::string> lines;
    while (!text.empty() && lines.size() < maximum) {
        auto line = describe::utf8Prefix(text, longest);
        if (const auto blank = line.rfind(' ');
            line.size() < text.size() && blank != std::string_view::npos) {
            line = line.substr(0, blank + 1);
        }
        lines.emplace_back(line);
        text.remove_prefix(line.size());
    }
    if (!text.empty()) {
        lines.back() += "…";
    }
    return lines;
}

/// Returns a free rectangle near the point, or the first candidate if none is free.
Rect freeRectForCard(const TimelineFrame& frame, Point at, double width, double height)
{
    const auto inside = [&](double x, double y) {
        return Rect{std::max(frame.scale.gutter, std::min(x, frame.scale.width - width - 2)),
                    std::max(20.0, std::min(y, frame.scale.height - height - 2)), width, height};
    };
    for (const double away : {12.0, 40.0, 70.0}) {
        for (const auto& rect :
             {inside(at.x + 12, at.y + away), inside(at.x + 12, at.y - away - height),
              inside(at.x - 12 - width, at.y + away)}) {
            if (frame.labels.isFree(rect) && !rect.contains(at)) {
                return rect;
            }
        }
    }
    return inside(at.x + 12, at.y + 12);
}

void drawAnnotationCard(TimelineFrame& frame, Point at, const std::string& text,
                        const HitTarget& target)
{
    if (text.empty()
        || !Rect{frame.scale.gutter, 20, frame.scale.plotWidth(), frame.scale.height - 20}.contains(
            at)) {
        return;
    }
    const auto lines = annotationLines(text);
    double width = 0;
    for (const auto& line : lines) {
        width = std::max(width, frame.measure.width(line, Typeface::Ui, annotationSize));
    }
    const auto card = freeRectForCard(frame, at, width + 12,
                                      annotationLine * static_cast<double>(lines.size()) + 6);
    frame.labels.reserve(card);
    const Point edge{std::clamp(at.x, card.x, card.x + card.width),
                     std::clamp(at.y, card.y, card.y + card.height)};
    frame.drawing.add(LineItem{at, edge, {ColorRole::Text, 1}, false});
    frame.drawing.add(EllipseItem{at, 3, 3, {ColorRole::Text}});
    frame.drawing.add(RectItem{card, 4, {ColorRole::Raised}, true, {ColorRole::Text, 1}, true},
                      target);
    double y = card.y;
    for (const auto& line : lines) {
        y += annotationLine;
        frame.drawing.add(TextItem{{card.x + 6, y}, line, ColorRole::Text, annotationSize}, target);
    }
}

} // namespace

void drawAnnotations(TimelineFrame& frame)
{
    if (!frame.options.showsNotes) {
        return;
    }
    drawAnomaly(frame);
    const auto pointOf = [&](EventId id) {
        return Point{frame.xOf(id), frame.yOf(frame.trace[id].node).value_or(rulerHeight - 7)};
    };
    for (const auto& each : frame.trace.annotations().upTo(frame.lastKnown)) {
        const HitTarget target{HitTarget::Kind::Annotation, each.event, {}, {}, 0, each.to};
        const auto from = pointOf(each.event);
        const auto to = each.to ? pointOf(each.to) : from;
        if (std::max(from.x, to.x) < frame.scale.gutter
            || std::min(from.x, to.x) > frame.scale.width) {
            continue;
        }
        const auto visible = [&](Point end) {
            const double x =
                std::clamp(end.x, frame.scale.gutter, frame.scale.gutter + frame.scale.plotWidth());
            return x == end.x ? end
                              : Point{x, from.y + (to.y - from.y) * (x - from.x) / (to.x - from.x)};
        };
        const auto tail = visible(from);
        const auto head = visible(to);
        if (each.to) {
            frame.drawing.add(
                LineItem{tail, head, {ColorRole::Text, 2, Dash::Dashed}, head.x == to.x}, target);
        }
        drawAnnotationCard(frame, {(tail.x + head.x) / 2, (tail.y + head.y) / 2}, each.text,
                           target);
    }
}

} // namespace lightcone::render

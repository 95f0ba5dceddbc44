#include "engine/render/timeline/anomaly.h"

#include "engine/describe/utf8.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/explanation.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {

namespace {

constexpr double anomalyTextSize = 11.5;
constexpr double anomalyRow = 16;
constexpr double anomalyBadge = 11; ///< the radius

void drawAnomalyBadge(TimelineFrame& frame, Point at, const std::string& text, bool strong,
                      const HitTarget& target)
{
    const double radius = strong ? anomalyBadge : 7.5;
    frame.labels.reserve({at.x - radius, at.y - radius, 2 * radius, 2 * radius});
    frame.drawing.add(EllipseItem{at,
                                  radius,
                                  radius,
                                  {ColorRole::Raised},
                                  true,
                                  {ColorRole::Bad, strong ? 2.0 : 1.0},
                                  true},
                      target);
    frame.drawing.add(TextItem{{at.x, at.y + 3.8},
                               std::string(describe::utf8Prefix(text, 4)),
                               strong ? ColorRole::Text : ColorRole::Bad,
                               10.5,
                               Typeface::UiBold,
                               Align::Centre},
                      target);
}

/// Draws a numbered arrow that curves to its left, so that two opposite arrows do not overlap.
void drawAnomalyArrow(TimelineFrame& frame, Point from, Point to, std::size_t number,
                      const HitTarget& target)
{
    const double length = std::max(std::hypot(to.x - from.x, to.y - from.y), 1.0);
    const double bend = std::clamp(length / 4, 30.0, 48.0) / length;
    const Point pull{(from.x + to.x) / 2 + (to.y - from.y) * bend,
                     (from.y + to.y) / 2 - (to.x - from.x) * bend};
    const auto at = [&](double t) {
        const double s = 1 - t;
        return Point{s * s * from.x + 2 * s * t * pull.x + t * t * to.x,
                     s * s * from.y + 2 * s * t * pull.y + t * t * to.y};
    };
    constexpr int pieces = 80;
    std::vector<Point> points;
    for (int i = 0; i <= pieces; ++i) {
        const auto point = at(static_cast<double>(i) / pieces);
        if (std::hypot(point.x - from.x, point.y - from.y) > anomalyBadge
            && std::hypot(point.x - to.x, point.y - to.y) > anomalyBadge + 1) {
            points.push_back(point);
        }
    }
    const Stroke stroke{ColorRole::Bad, 2};
    if (points.size() >= 2) {
        auto tail = points.rbegin() + 1;
        while (tail + 1 != points.rend()
               && std::hypot(tail->x - points.back().x, tail->y - points.back().y) < 10) {
            ++tail;
        }
        frame.drawing.add(LineItem{*tail, points.back(), stroke, true}, target);
        points.erase(tail.base(), points.end());
        frame.drawing.add(PathItem{std::move(points), stroke}, target);
    }
    drawAnomalyBadge(frame, at(0.5), std::to_string(number), false, target);
}

/// Draws the operations' bars, and returns the positions for their labels. An operation outside the
/// view is placed at the edge.
std::vector<Point> drawAnomalyOperations(TimelineFrame& frame,
                                         const trace::Explanation& explanation)
{
    const auto xOf = [&](std::uint64_t event) {
        return std::clamp(frame.xOf(EventId(event)), frame.scale.gutter + anomalyBadge,
                          std::max(frame.scale.gutter, frame.scale.width) + anomalyBadge);
    };
    std::vector<Point> places;
    for (const auto& each : explanation.operations) {
        const double left = xOf(each.request);
        const double right = std::max(xOf(std::max(each.reply, each.request)), left + 4);
        const auto lane = frame.yOf(frame.trace[EventId(each.request)].peer);
        Point place{(left + right) / 2, lane.value_or(rulerHeight + anomalyBadge)};
        frame.drawing.add(RectItem{{left, place.y - 4, right - left, 8}, 3, {ColorRole::Bad, 0.55}},
                          {HitTarget::Kind::Event, EventId(each.request)});
        constexpr double apart = 4 * anomalyBadge;
        while (std::ranges::any_of(places, [&](Point other) {
            return std::abs(other.x - place.x) < apart - 1
                && std::abs(other.y - place.y) < 2 * anomalyBadge;
        })) {
            place.x += apart;
        }
        places.push_back(place);
    }
    return places;
}

struct AnomalyLine
{
    std::string text;
    ColorRole color = ColorRole::Text;
    Typeface face = Typeface::Ui;
};

/// Wraps a text into lines of at most `width` pixels, at spaces where possible.
void addAnomalyLines(const TimelineFrame& frame, const AnomalyLine& whole, double width,
                     std::vector<AnomalyLine>& lines)
{
    constexpr std::size_t longest = 400; // bytes
    auto rest = describe::utf8Prefix(whole.text, longest);
    for (std::string indent; !rest.empty(); indent = "    ") {
        auto line = rest;
        while (line.size() > 8
               && frame.measure.width(indent + std::string(line), whole.face, anomalyTextSize)
                   > width) {
            const auto blank = line.rfind(' ');
            line = blank != std::string_view::npos && blank > line.size() / 2
                ? line.substr(0, blank)
                : describe::utf8Prefix(line, line.size() - 1);
        }
        lines.push_back({indent + std::string(line), whole.color, whole.face});
        rest.remove_prefix(line.size());
    }
}

/// Draws the anomaly's explanation at the right edge, unless the operations are there. If space
/// runs out, the list of operations is cut before the explaining sentences.
void drawAnomalyCard(TimelineFrame& frame, const trace::Explanation& explanation,
                     const std::vector<Point>& places, const HitTarget& target)
{
    const double widest = std::clamp(frame.scale.plotWidth() * 0.45, 160.0, 480.0);
    const auto room = static_cast<std::size_t>(
        std::max((frame.scale.height - rulerHeight - 14) / anomalyRow, 2.0));
    const auto& words = frame.options.vocabulary;
    std::vector<AnomalyLine> lines;
    addAnomalyLines(frame, {words.translate(explanation.text), ColorRole::Bad, Typeface::UiBold},
                    widest, lines);
    for (std::size_t i = 0; i < std::min(explanation.steps.size(), room); ++i) {
        addAnomalyLines(frame,
                        {std::to_string(i + 1) + ". " + words.translate(explanation.steps[i].text)},
                        widest, lines);
    }
    for (std::size_t i = 0; i < std::min(explanation.operations.size(), room); ++i) {
        const auto& each = explanation.operations[i];
        addAnomalyLines(frame, {each.label + ": " + each.text, ColorRole::Muted, Typeface::Data},
                        widest, lines);
    }
    if (lines.size() > room) {
        lines.resize(room);
        lines.back().text += " …";
    }
    double width = 0;
    for (const auto& line : lines) {
        width = std::max(width, frame.measure.width(line.text, line.face, anomalyTextSize));
    }
    Rect card{frame.scale.width - width - 24, rulerHeight + 2, width + 16,
              anomalyRow * static_cast<double>(lines.size()) + 8};
    if (std::ranges::all_of(places, [&](Point each) { return each.x > frame.scale.width / 2; })) {
        card.x = frame.scale.gutter + 8;
    }
    frame.labels.reserve(card);
    frame.drawing.add(RectItem{card, 5, {ColorRole::Raised}, true, {ColorRole::Bad, 1}, true},
                      target);
    double y = card.y;
    for (auto& line : lines) {
        y += anomalyRow;
        frame.drawing.add(
            TextItem{{card.x + 8, y}, std::move(line.text), line.color, anomalyTextSize, line.face},
            target);
    }
}

struct ShownAnomaly
{
    EventId violation{};
    trace::Explanation explanation{};
};

/// Returns the anomaly that the selected event reports, or else the first anomaly that involves the
/// event as a request or reply. Only the end of the trace is searched, because the checker appends
/// its results there.
std::optional<ShownAnomaly> anomalyAt(const trace::Trace& trace, EventId selected)
{
    constexpr std::uint64_t longestVerdict = 2'000; // events
    const std::uint64_t size = trace.size();
    if (!selected || selected.value > size) {
        return std::nullopt;
    }
    if (auto own = explanationOf(selected, trace[selected])) {
        return ShownAnomaly{selected, std::move(*own)};
    }
    const auto kind = trace[selected].kind;
    if (kind != trace::Kind::Request && kind != trace::Kind::Reply) {
        return std::nullopt;
    }
    for (EventId id(size - std::min(size - 1, longestVerdict)); id.value <= size; ++id.value) {
        auto explanation = explanationOf(id, trace[id]);
        if (explanation && std::ranges::any_of(explanation->operations, [&](const auto& operation) {
                return operation.request == selected.value || operation.reply == selected.value;
            })) {
            return ShownAnomaly{id, std::move(*explanation)};
        }
    }
    return std::nullopt;
}

} // namespace

std::optional<std::pair<Instant, Instant>> anomalyTimeRange(const trace::Trace& trace,
                                                            EventId event)
{
    const auto explanation =
        event && event.value <= trace.size() ? explanationOf(event, trace[event]) : std::nullopt;
    if (!explanation) {
        return std::nullopt;
    }
    auto first = event.value;
    std::uint64_t last = 1;
    for (const auto& each : explanation->operations) {
        first = std::min(first, each.request);
        last = std::max({last, each.request, each.reply});
    }
    const auto begin = trace[EventId(first)].at;
    const auto length = std::max(trace[EventId(last)].at - begin, Duration(1'000));
    return std::pair(begin - length / 8, begin + length * 9 / 4);
}

void drawAnomaly(TimelineFrame& frame)
{
    const auto shown = anomalyAt(frame.trace, frame.options.selected);
    if (!shown) {
        return;
    }
    const auto& explanation = shown->explanation;
    const HitTarget whole{HitTarget::Kind::Fault, shown->violation};
    const auto places = drawAnomalyOperations(frame, explanation);
    for (std::size_t i = 0; i < explanation.steps.size(); ++i) {
        if (const auto& step = explanation.steps[i]; step.from != step.to) {
            drawAnomalyArrow(frame, places[step.from], places[step.to], i + 1, whole);
        }
    }
    for (std::size_t i = 0; i < places.size(); ++i) {
        const auto& each = explanation.operations[i];
        drawAnomalyBadge(frame, places[i], each.label, true,
                         {HitTarget::Kind::Event, EventId(each.request)});
    }
    drawAnomalyCard(frame, explanation, places, whole);
}

} // namespace lightcone::render

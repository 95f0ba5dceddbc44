#include "engine/render/timeline/logical_clocks.h"
#include "engine/render/timeline/steps_parts.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

/// Draws clock timestamps and the light cone on the "Steps" axis.
namespace lightcone::render {

using trace::Kind;

namespace {

constexpr std::size_t maxCounters = 12;

/// Returns the nodes that have their own lane, from top to bottom.
std::vector<NodeId> singleLanes(const TimelineOptions& options)
{
    auto lanes = options.lanes;
    std::erase_if(lanes, [&](NodeId lane) {
        return lane == clientsLane || options.groupOf(lane) != nullptr;
    });
    return lanes;
}

/// Returns the reading of the node's local clock at the event, including skew and drift.
Duration readingAt(const TimelineFrame& frame, EventId id)
{
    const auto& event = frame.trace[id];
    const auto& landmarks = frame.index.landmarks();
    for (auto place = TimelineIndex::indexRangeOf(landmarks, {}, id).second; place > 0; --place) {
        const auto& set = frame.trace[EventId(landmarks[place - 1])];
        if (set.kind != Kind::Clock || set.node != event.node || !set.payload) {
            continue;
        }
        const auto clock = set.payload->describe();
        const auto* offset = clock.find("offset");
        const auto* rate = clock.find("rate");
        if (offset != nullptr && offset->kind() == describe::ShapeKind::Duration && rate != nullptr
            && rate->kind() == describe::ShapeKind::Real) {
            const auto passed = static_cast<double>((event.at - set.at).count()) * rate->asReal();
            return set.at.time_since_epoch() + offset->asDuration()
                + Duration(std::llround(passed));
        }
    }
    return event.at.time_since_epoch();
}

/// Returns the message that a lesson's text refers to: a highlighted message, or else the newest
/// message on a highlighted link.
EventId highlightedMessage(const TimelineFrame& frame)
{
    const auto& highlighted = frame.options.highlight;
    if (!highlighted.messages.empty() || highlighted.links.empty()) {
        return highlighted.messages.empty() ? EventId{} : highlighted.messages.front();
    }
    return frame.newestShown({highlighted.links.front().first, highlighted.links.front().second});
}

/// Returns the x at which the past or future half of the cone ends on a lane. The border is at the
/// half's outermost event on that lane, and is extended to include the half's arrows that cross the
/// lane. The extension stops before the lane's first message outside the cone.
double borderOfCone(const TimelineFrame& frame, const CausalCone& cone, bool past, NodeId lane)
{
    constexpr double clearance = 10;
    // Mirror the future half, so that in both halves a larger value means a larger cone.
    const double out = past ? 1 : -1;
    const auto isInside = [&](EventId id) {
        const auto node = frame.trace[id].node;
        return past ? cone.inPast(node, id) : cone.inFuture(node, id);
    };
    const auto own = past ? cone.endOfPast(lane) : cone.beginOfFuture(lane);
    const double edge = past ? frame.scale.gutter : frame.scale.width;
    const double minimum =
        out * (own && own <= frame.lastKnown ? frame.edgeOf(own, past) + 3 * out : edge);
    double requested = minimum;
    double maximum = std::numeric_limits<double>::max();
    const auto last = frame.eventsInView() <= maxUnbundledEvents ? frame.last : EventId{};
    for (auto id = frame.first; id && id <= last; ++id.value) {
        const auto& event = frame.trace[id];
        if ((event.kind != Kind::Send && event.kind != Kind::Deliver) || frame.hides(id)) {
            continue;
        }
        if (event.node == lane && !isInside(id)) {
            maximum = std::min(maximum, out * frame.edgeOf(id, !past) - clearance / 2);
        }
        const auto from = frame.yOf(frame.trace[event.cause ? event.cause : id].node);
        const auto to = frame.yOf(event.node);
        if (event.kind == Kind::Deliver && from && to && *from != *to && isInside(id)
            && isInside(event.cause)) {
            const double share = (frame.laneYOf(lane) - *from) / (*to - *from);
            const double x = std::lerp(frame.edgeOf(event.cause, true), frame.xOf(id), share);
            requested =
                share > 0 && share < 1 ? std::max(requested, out * x + clearance) : requested;
        }
    }
    return out * std::max(minimum, std::min(requested, maximum));
}

/// Shades the past or future half of the cone, from the plot's edge to its border on each lane.
void drawHalfCone(TimelineFrame& frame, const CausalCone& cone, bool past)
{
    const double left = frame.scale.gutter;
    const double edge = past ? left : frame.scale.width;
    const auto color = past ? ColorRole::Calm : ColorRole::Good;
    std::vector<Point> points;
    for (const auto lane : frame.options.lanes) {
        const double x = borderOfCone(frame, cone, past, lane);
        points.push_back({std::clamp(x, left, frame.scale.width), frame.laneYOf(lane)});
    }
    const double margin = std::min(frame.laneLayout.spacing * 0.45, 44.0);
    const Point top{points.front().x, points.front().y - margin};
    const Point bottom{points.back().x, points.back().y + margin};
    points.insert(points.end(), {bottom, {edge, bottom.y}, {edge, top.y}, top});
    frame.drawing.add(PathItem{std::move(points), {color, 0}, true, {color, 0.13}, true});
    const auto text = frame.options.vocabulary.translate(past ? "past" : "future");
    const double width = frame.measure.width(text, Typeface::UiBold, 12.5);
    frame.drawing.add(TextItem{
        {past ? left + 6 : edge - width - 6, top.y - 5}, text, color, 12.5, Typeface::UiBold});
}

} // namespace

ClockLabeller::ClockLabeller(const TimelineFrame& frame)
    : m_frame(frame)
    , m_kind(frame.options.clocks != ClockKind::None ? frame.options.clocks
                 : frame.staging.shows("vectors")    ? ClockKind::Vector
                 : frame.staging.shows("lamport")    ? ClockKind::Lamport
                 : frame.staging.shows("clocks")     ? ClockKind::Physical
                                                     : ClockKind::None)
{
    m_kind = frame.options.steps ? m_kind : ClockKind::None;
    if (m_kind == ClockKind::None) {
        return;
    }
    auto columns = m_kind == ClockKind::Vector ? singleLanes(frame.options) : std::vector<NodeId>{};
    m_lacksCounters = columns.size() > maxCounters;
    columns.resize(std::min(columns.size(), maxCounters));
    auto& clocks = frame.index.clocks();
    if (!clocks || !clocks->matchesConfiguration(columns, frame.options.vocabulary.staging)) {
        clocks =
            std::make_shared<LogicalClocks>(std::move(columns), frame.options.vocabulary.staging);
    }
    clocks->grow(frame.index);
}

std::string ClockLabeller::next(EventId id)
{
    const auto node = m_frame.trace[id].node;
    // A shared lane gets no timestamps, because it would mix the clocks of several nodes.
    if (m_kind == ClockKind::None || !m_frame.laneY.contains(node)
        || m_frame.groupLanes.contains(node) || (m_kind == ClockKind::Physical && isClient(node))) {
        return {};
    }
    const auto stamp = m_frame.index.clocks()->timestampOf(id);
    if (!stamp.event || std::exchange(m_newest[node], stamp.event) == stamp.event) {
        return {};
    }
    std::string text;
    if (m_kind == ClockKind::Physical) {
        text = toText(std::chrono::round<std::chrono::milliseconds>(readingAt(m_frame, id)));
    } else if (m_kind == ClockKind::Lamport) {
        text = std::to_string(stamp.lamport);
    }
    for (const auto counter : stamp.vector) {
        text += (text.empty() ? "" : ",") + std::to_string(counter);
    }
    return text + (m_lacksCounters ? ",…" : "");
}

void drawLightCone(TimelineFrame& frame)
{
    const auto apex = frame.staging.shows("cone") ? highlightedMessage(frame) : EventId{};
    if (!apex || apex > frame.lastKnown || !frame.yOf(frame.trace[apex].node)) {
        return;
    }
    const auto cone = CausalCone::of(frame.index, apex);
    drawHalfCone(frame, cone, true);
    drawHalfCone(frame, cone, false);
    const Point at{frame.edgeOf(apex, true), frame.laneYOf(frame.trace[apex].node)};
    if (at.x >= frame.scale.gutter) {
        frame.drawing.add(EllipseItem{
            {at.x + 2, at.y}, 7, 7, {ColorRole::Cursor, 0.3}, true, {ColorRole::Cursor, 2}, true});
    }
}

} // namespace lightcone::render

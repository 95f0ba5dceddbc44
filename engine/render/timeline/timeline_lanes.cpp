#include "engine/describe/text.h"
#include "engine/node/effects.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/timeline/axis_labels.h"
#include "engine/render/timeline/timeline_frame.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <optional>
#include <span>
#include <vector>

namespace lightcone::render {

namespace {

using trace::LaneChange;
using trace::Life;

/// Part of a lane with constant role, epoch and life.
struct LaneInterval
{
    double from = 0;
    double to = 0;
    LaneChange laneState{};
};

/// Lane intervals narrower than this many pixels are merged, and take the state of the last one.
constexpr double narrowest = 5;

std::vector<LaneInterval> laneIntervalsOf(const TimelineFrame& frame,
                                          const std::vector<LaneChange>& changes)
{
    std::vector<LaneInterval> intervals;
    const auto& scale = frame.scale;
    auto change = std::ranges::upper_bound(changes, frame.first.value, {},
                                           [](const LaneChange& each) { return each.event.value; });
    if (change != changes.begin()) {
        --change;
    }
    const bool crowded = changes.end() - change > 2000 && !scale.steps;
    for (; change != changes.end(); ++change) {
        if (change->event > frame.lastKnown) {
            break;
        }
        if (intervals.size() > 1 && crowded) {
            // Skip to the last change within the part that is too narrow.
            const auto from =
                frame.index.firstAtOrAfter(scale.at(intervals.back().from + narrowest));
            const auto beyond = std::lower_bound(
                change, changes.end(), from,
                [](const LaneChange& each, EventId id) { return each.event < id; });
            change = beyond > change ? std::prev(beyond) : change;
        }
        const double x = std::max(frame.xOf(change->event), scale.gutter);
        if (x > frame.right) {
            break;
        }
        if (!intervals.empty()) {
            intervals.back().to = x;
            if (x - intervals.back().from < narrowest) {
                intervals.back().laneState = *change;
                continue;
            }
        }
        intervals.push_back({x, frame.right, *change});
    }
    if (!intervals.empty()) {
        intervals.back().to = frame.right;
        // Extend the last interval a little, so that a role that has just begun is visible.
        if (scale.steps && frame.right < scale.width) {
            intervals.back().to = std::min(scale.width, frame.right + 10);
        }
    }
    return intervals;
}

/// Draws one interval of a lane. Its centre line is appended to `lines` instead, because painters
/// draw lines faster in one batch.
void drawLaneInterval(TimelineFrame& frame, NodeId node, double y, const LaneInterval& interval,
                      std::vector<DrawingItem>& lines)
{
    const double half = std::clamp(frame.laneLayout.spacing * 0.12, 2.5, 4.5);
    const double width = interval.to - interval.from;
    const HitTarget target{HitTarget::Kind::Lane, interval.laneState.event, node};
    const Point from{interval.from, y};
    const Point to{interval.to, y};
    auto& drawing = frame.drawing;
    switch (interval.laneState.life) {
    case Life::NotStarted:
        return;
    case Life::Crashed:
        lines.push_back(
            {LineItem{from, to, {ColorRole::Bad, 1.2, Dash::Dashed, 0.4}, false}, target});
        return;
    case Life::Paused:
    case Life::Up:
        break;
    }
    const bool paused = interval.laneState.life == Life::Paused;
    if (isNotableRole(interval.laneState)
        && showsRole(frame.about(), interval.laneState, frame.options.vocabulary)) {
        const bool leads = interval.laneState.tone == describe::Tone::Strong;
        const double thick = leads ? half : half / 2;
        drawing.add(
            RectItem{{interval.from, y - thick, width, 2 * thick},
                     width > 12 ? thick : 0.0,
                     {roleColor(frame.about(), interval.laneState, frame.options.vocabulary),
                      paused ? 0.2 : 0.45}},
            target);
    } else if (!frame.scale.steps && interval.laneState.epoch > 0) {
        drawing.add(RectItem{{interval.from, y - half / 2, width, half},
                             0,
                             {termColor(interval.laneState.epoch), paused ? 0.06 : 0.14}},
                    target);
    }
    Stroke stroke{ColorRole::Faint, 1.2, Dash::Solid, paused ? 0.9 : 0.45};
    if (paused) {
        stroke.dash = Dash::Dotted;
    }
    lines.push_back({LineItem{from, to, stroke, false}, target});
}

} // namespace

void drawLanes(TimelineFrame& frame)
{
    const auto& scale = frame.scale;
    std::vector<DrawingItem> lines;
    for (const auto node : frame.options.lanes) {
        const double y = frame.laneY.at(node);
        if (y < rulerHeight - 4 || y > scale.height) {
            continue;
        }
        if (isClient(node) || node == clientsLane) {
            frame.drawing.add(LineItem{{scale.gutter, y},
                                       {scale.steps ? scale.width : frame.right, y},
                                       {ColorRole::Faint, 1, Dash::Dotted, 0.6},
                                       false},
                              {HitTarget::Kind::Lane, {}, node});
            continue;
        }
        if (frame.groupLanes.contains(node)) {
            const double left = std::clamp(scale.x(EventId(1), {}), scale.gutter, frame.right);
            frame.drawing.add(RectItem{{left, y - 5, frame.right - left, 10}, 5, {ColorRole::Line}},
                              {HitTarget::Kind::Lane, {}, node});
            continue;
        }
        if (scale.steps && frame.right < scale.width) {
            lines.push_back({LineItem{{frame.right, y}, {scale.width, y}, {ColorRole::Line}, false},
                             {HitTarget::Kind::Lane, {}, node}});
        }
        const auto lane = frame.index.lanes().find(node);
        if (lane == frame.index.lanes().end()) {
            continue;
        }
        for (const auto& interval : laneIntervalsOf(frame, lane->second)) {
            drawLaneInterval(frame, node, y, interval, lines);
        }
    }
    std::ranges::move(lines, std::back_inserter(frame.drawing.items));
}

namespace {

struct RoleInterval
{
    LaneInterval interval;
    double y = 0;
    [[nodiscard]] double rank() const
    {
        return interval.to - interval.from
            + (interval.laneState.tone == describe::Tone::Strong ? 1e6 : 0);
    }
};

/// Draws a role's label at its band, at the first free position from the left.
void labelRole(TimelineFrame& frame, const RoleInterval& role)
{
    const auto& [from, to, look] = role.interval;
    const double size = frame.laneLayout.spacing >= 35 ? 11.5 : 10.5;
    const double lift = std::clamp(frame.laneLayout.spacing / 2 - size, 3.0, 5.0) + 0.28 * size;
    const HitTarget target{HitTarget::Kind::Event, look.event, look.node};
    const auto text = roleLabel(frame.trace.about(), look, frame.options.vocabulary);
    const auto color = roleColor(frame.about(), look, frame.options.vocabulary);
    for (const auto& form : {text, shortForm(text)}) {
        if (frame.scale.steps) {
            if (tryLabelLane(frame, {{from, role.y}, form, color, size, Typeface::UiBold}, to,
                             target)) {
                return;
            }
            continue;
        }
        for (int step = 0; !form.empty() && step < 30 && (step == 0 || from + 24 * step < to - 40);
             ++step) {
            if (frame.tryDrawLabel({from + 3 + 24 * step, role.y - lift}, form, color, size,
                                   Typeface::UiBold, target)) {
                return;
            }
        }
    }
}

} // namespace

void labelRoles(TimelineFrame& frame)
{
    constexpr std::size_t maximum = 40;
    std::vector<RoleInterval> roles;
    for (const auto& [node, changes] : frame.index.lanes()) {
        const auto y = frame.laneY.find(node);
        if (y == frame.laneY.end() || y->second < rulerHeight - 4 || y->second > frame.scale.height
            || frame.groupLanes.contains(node)) {
            continue;
        }
        const auto intervals = laneIntervalsOf(frame, changes);
        for (const auto& interval : intervals) {
            // A role that begins within the picture is already named by its step's box.
            const bool labelled = frame.scale.steps
                ? frame.xOf(interval.laneState.event) >= frame.scale.gutter
                    || isAlarmingInitialRole(frame.trace, interval.laneState)
                : frame.namedEvents.contains(interval.laneState.event);
            const double minimum = intervals.size() > maximum || frame.scale.steps ? 24 : 0;
            if (isNotableRole(interval.laneState) && !labelled
                && interval.to - interval.from >= minimum) {
                roles.push_back({interval, y->second});
            }
        }
    }
    std::ranges::stable_sort(roles, std::ranges::greater{}, &RoleInterval::rank);
    roles.resize(std::min(roles.size(), maximum));
    for (const auto& role : roles) {
        labelRole(frame, role);
    }
}

namespace {

constexpr int maxRows = 4;
constexpr int maxCrowdRows = 8;

/// The visible properties of an operation's bar.
struct OperationBar
{
    double from = 0;
    double to = 0;
    EventId request{};
    EventId reply{};
    std::uint64_t count = 1;
    int row = 0;
    EventId lastRequest{}; ///< for a combined bar
};

/// Returns one bar for each pixel column that has requests, without visiting each request.
std::vector<OperationBar> crowdOf(const TimelineFrame& frame,
                                  const std::vector<std::uint32_t>& requests)
{
    constexpr double column = 4;
    std::vector<OperationBar> bars;
    const auto& scale = frame.scale;
    const auto firstFrom = [&](auto from, EventId event) {
        return std::lower_bound(from, requests.end(), event.value);
    };
    auto at = firstFrom(requests.begin(), frame.first);
    for (const double x : columnEdges(scale.gutter, scale.width, column)) {
        const auto next = firstFrom(at, frame.index.firstAtOrAfter(scale.at(x + column)));
        if (next != at) {
            const auto count = static_cast<std::uint64_t>(next - at);
            const EventId last(*std::prev(next));
            const auto end = count > 1 ? last : frame.index.replyOf(last);
            bars.push_back({x, x + column - 1, EventId(*at), end, count, 0, last});
        }
        at = next;
    }
    return bars;
}

/// Stacks overlapping bars in rows. If all rows are occupied and `share` is true, further bars are
/// merged into the last row's bar, which shows a count.
std::vector<OperationBar> inRows(std::vector<OperationBar> bars, int maximum, bool share)
{
    std::vector<OperationBar> placed;
    std::vector<double> freeFrom(static_cast<std::size_t>(maximum), -1e300);
    std::optional<std::size_t> inLast;
    for (auto& bar : bars) {
        const auto row = std::ranges::find_if(freeFrom, [&](double x) { return x <= bar.from; });
        if (row == freeFrom.end() && share && inLast) {
            auto& crowd = placed[*inLast];
            crowd.to = std::max(crowd.to, bar.to);
            crowd.count += bar.count;
            crowd.lastRequest = bar.lastRequest;
            freeFrom.back() = std::max(freeFrom.back(), crowd.to);
            continue;
        }
        bar.row = row != freeFrom.end() ? static_cast<int>(row - freeFrom.begin()) : maximum - 1;
        freeFrom[static_cast<std::size_t>(bar.row)] = std::max(bar.to, bar.from + 3);
        if (bar.row == maximum - 1) {
            inLast = placed.size();
        }
        placed.push_back(bar);
    }
    return placed;
}

/// The bars of visible operations in order. Bars that are too short are combined with a count.
std::vector<OperationBar> barsOf(const TimelineFrame& frame,
                                 std::span<const std::uint32_t> requests)
{
    std::vector<OperationBar> bars;
    for (const auto number : requests) {
        const EventId request(number);
        const auto end = frame.index.replyOf(request);
        const auto reply = end <= frame.lastKnown ? end : EventId{};
        const double from = frame.xOf(request);
        const double to = reply ? frame.edgeOf(reply, false) : frame.right;
        if (to < frame.scale.gutter) {
            continue;
        }
        if (!bars.empty() && to - bars.back().from < 4) {
            bars.back().to = std::max(bars.back().to, to);
            ++bars.back().count;
            bars.back().lastRequest = request;
            continue;
        }
        bars.push_back({from, to, request, reply, 1, 0, request});
    }
    return bars;
}

std::vector<OperationBar> barsOfClient(const TimelineFrame& frame,
                                       const std::vector<std::uint32_t>& requests)
{
    if (frame.eventsInView() > maxUnbundledEvents && !frame.scale.steps) {
        return crowdOf(frame, requests);
    }
    // Operations of one client rarely overlap much: search back a little for those that reach into
    // the picture.
    const auto [low, high] = TimelineIndex::indexRangeOf(requests, frame.first, frame.last);
    const auto first = low - std::min<std::size_t>(64, low);
    return inRows(barsOf(frame, std::span(requests).subspan(first, high - first)), maxRows, false);
}

/// The bars of all clients without a lane of their own.
std::vector<OperationBar> barsOfCrowd(const TimelineFrame& frame)
{
    const auto& requests = frame.index.requests();
    if (frame.eventsInView() > maxUnbundledEvents && !frame.scale.steps) {
        return crowdOf(frame, requests);
    }
    std::vector<std::uint32_t> shown;
    for (const auto id : frame.index.inFlightAt(frame.first)) {
        if (frame.trace[id].kind == trace::Kind::Request) {
            shown.push_back(static_cast<std::uint32_t>(id.value));
        }
    }
    const auto [low, high] = TimelineIndex::indexRangeOf(requests, frame.first, frame.last);
    for (auto i = low; i < high; ++i) {
        shown.push_back(requests[i]);
    }
    return inRows(barsOf(frame, shown), maxCrowdRows, true);
}

/// Returns a bar's colour. Red is reserved for operations that violate consistency, so a timeout is
/// not red.
ColorRole barColor(const TimelineFrame& frame, const OperationBar& bar, bool impossible)
{
    if (impossible) {
        return ColorRole::Bad;
    }
    if (!bar.reply || bar.count > 1) {
        return ColorRole::Busy;
    }
    switch (frame.index.requestAt(bar.request)->outcome) {
    case analysis::requests::Outcome::Failed:
        return ColorRole::Cursor;
    case analysis::requests::Outcome::Refused:
        return ColorRole::Muted;
    case analysis::requests::Outcome::Unknown:
        return ColorRole::Strong;
    default:
        return ColorRole::Busy;
    }
}

/// Returns the x of a linearization point on the "Steps" axis, which has no times between events.
/// The pin is placed just right of its request, and right of the preceding pin.
double pinInSteps(const TimelineFrame& frame, const Linearization::Point& point)
{
    constexpr int maxBefore = 8;
    double x = 0;
    const auto* each = &point;
    for (int i = 0; each != nullptr && i < maxBefore; ++i) {
        x = std::max(x, frame.edgeOf(each->request, true) + 8 + 14 * i);
        each = frame.options.linearization->find(each->after);
    }
    return x;
}

/// Returns the x of the operation's linearization point (Herlihy and Wing 1990), if that point is
/// known and visible.
std::optional<double> pinOf(const TimelineFrame& frame, const OperationBar& bar, const Rect& rect)
{
    const auto& known = frame.options.linearization;
    const auto* point = known ? known->find(bar.request) : nullptr;
    const bool reported = frame.scale.steps && frame.options.lesson;
    if (point == nullptr || bar.count > 1 || rect.height < 5
        || (reported && !frame.staging.shows("order"))) {
        return {};
    }
    double x = reported ? std::min(pinInSteps(frame, *point), bar.to) : frame.scale.x(point->at);
    if (frame.scale.steps && !reported) { // The box of the request would hide the pin.
        x = std::max(x, std::min(frame.edgeOf(bar.request, true) + 6, bar.to));
    }
    return x < frame.scale.gutter || x > frame.scale.width ? std::nullopt : std::optional(x);
}

/// Draws a pin through the bar, or only its head if a label is there.
void drawPin(TimelineFrame& frame, double x, const Rect& rect, bool throughWords,
             const HitTarget& target, bool dimmed)
{
    const double top = rect.y - 1;
    const double half = std::min(4.5, rect.height / 3);
    if (!throughWords) {
        frame.drawing.add(
            LineItem{{x, top}, {x, rect.y + rect.height}, {ColorRole::Text, 1.6}, false}, target,
            dimmed);
    }
    frame.drawing.add(PathItem{{{x, top - half}, {x + half, top}, {x, top + half}, {x - half, top}},
                               {ColorRole::Background, 1},
                               true,
                               {ColorRole::Text},
                               true},
                      target, dimmed);
}

/// Draws the request's text if the bar has room, beside the pin if possible. Returns whether the
/// text covers the pin's position.
bool labelBar(TimelineFrame& frame, const OperationBar& bar, const Rect& rect,
              std::optional<double> pin, const HitTarget& target, bool dimmed)
{
    const auto& request = frame.trace[bar.request];
    const double room = rect.width - 10;
    if (bar.count > 1 || rect.height < 11 || room < 24 || !request.payload) {
        return false;
    }
    const auto text = frame.options.vocabulary.staging
        ? operationLabel(frame, bar.request)
        : describe::brief(request.payload->describe(), frame.trace.about().names());
    const double width = frame.measure.width(text, Typeface::Data, 10.5);
    if (width > room) {
        return false;
    }
    constexpr double clear = 5; ///< the radius of the pin's head
    double x = rect.x + 5;
    const auto meets = [&] { return pin && *pin > x - clear && *pin < x + width + clear; };
    if (meets() && *pin + clear + width <= rect.x + rect.width - 5) {
        x = *pin + clear + 1;
    }
    const double y = rect.y + rect.height / 2 + 3.7;
    frame.drawing.add(TextItem{{x, y}, text, ColorRole::Text, 10.5, Typeface::Data}, target,
                      dimmed);
    frame.labels.reserve(rect);
    return meets();
}

void drawBar(TimelineFrame& frame, NodeId lane, double y, double height, const OperationBar& bar)
{
    const auto& scale = frame.scale;
    const auto& request = frame.trace[bar.request];
    const bool open = !bar.reply;
    const auto& known = frame.options.linearization;
    const bool checked = (!open || !frame.options.lesson)
        && (frame.staging.shows("violations") || frame.staging.shows("order"));
    const bool impossible =
        checked && known && known->impossibleIn(bar.request, bar.lastRequest) != nullptr;
    const auto color = barColor(frame, bar, impossible);
    const double from = std::max(bar.from, scale.gutter);
    const double to = std::min(std::max(bar.to, from + 3), scale.width);
    HitTarget target{HitTarget::Kind::Operation, bar.request, request.node, request.peer};
    if (bar.count > 1) {
        target.kind = HitTarget::Kind::Bundle;
        target.node = lane;
        target.count = bar.count;
        target.last = bar.reply;
    }
    const bool dimmed = frame.isDimmingActive()
        && !(frame.isHighlighted(bar.request) || (bar.reply && frame.isHighlighted(bar.reply)));
    const Rect rect{from, y - height / 2, to - from, height};
    if (frame.showsHistory()) { // hide the lane's line, which would strike through the label
        frame.drawing.add(RectItem{rect, 4, {ColorRole::Background}}, target);
    }
    frame.drawing.add(
        RectItem{rect,
                 std::min(4.0, height / 2),
                 {color, impossible ? 0.5 : 0.28},
                 true,
                 {color, impossible ? 2.0 : 1.0, open ? Dash::Dashed : Dash::Solid, 0.9},
                 rect.width > 6 && (impossible || !scale.steps || frame.showsHistory())},
        target, dimmed);
    const auto pin = pinOf(frame, bar, rect);
    const bool inWords = labelBar(frame, bar, rect, pin, target, dimmed);
    if (pin) {
        drawPin(frame, *pin, rect, inWords, target, dimmed);
    }
    // A step's box already shows the violation icon.
    const bool hasBox = scale.steps && !frame.showsHistory();
    if (impossible && bar.count == 1 && bar.to <= scale.width && !hasBox) {
        const double size = std::min(13.0, frame.laneLayout.spacing);
        frame.drawing.add(IconItem{IconKind::Violation, {to + size, y}, size, ColorRole::Bad},
                          target);
        frame.labels.reserve({to, y - size / 2, size * 1.6, size});
    }
}

} // namespace

namespace {

void drawBars(TimelineFrame& frame, NodeId lane, const std::vector<OperationBar>& bars)
{
    const double y = frame.laneYOf(lane);
    int rows = 1;
    for (const auto& bar : bars) {
        rows = std::max(rows, bar.row + 1);
    }
    // On the "Steps" axis, the boxes have the labels.
    const double room = frame.showsHistory() ? std::min(frame.laneLayout.spacing - 3, 26.0 * rows)
        : frame.scale.steps ? std::min(frame.laneLayout.spacing / 2, 4.0 + 3 * rows)
                            : std::min(frame.laneLayout.spacing - 3, 16.0 * rows);
    const double height = std::max(3.0, room / rows - 1);
    for (const auto& bar : bars) {
        const double middle = y - room / 2 + (bar.row + 0.5) * room / rows;
        drawBar(frame, lane, middle, height, bar);
    }
}

} // namespace

void drawOperations(TimelineFrame& frame)
{
    if (!frame.last) {
        return;
    }
    const auto inView = [&](NodeId lane) {
        const auto y = frame.laneY.find(lane);
        return y != frame.laneY.end() && y->second >= rulerHeight - 4
            && y->second <= frame.scale.height;
    };
    for (const auto& [client, requests] : frame.index.requestsByClient()) {
        if (inView(client)) {
            drawBars(frame, client, barsOfClient(frame, requests));
        }
    }
    const bool together = std::ranges::none_of(frame.options.lanes, isClient);
    if (together && inView(clientsLane) && !(frame.scale.steps && frame.options.lesson)) {
        drawBars(frame, clientsLane, barsOfCrowd(frame));
    }
}

} // namespace lightcone::render

#include "engine/render/timeline/guesses.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/guessed_causes.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <tuple>

namespace lightcone::render {

using trace::Kind;

ColorRole messageColor(const trace::Event& event)
{
    auto tone = describe::Tone::Neutral;
    if (event.payload) {
        const auto& shape = *event.payload->shape();
        tone = shape.tone;
        if (shape.kind == describe::ShapeKind::Variant
            && event.payload->tag() < shape.fields.size()) {
            tone = shape.fields[event.payload->tag()].shape->tone;
        }
    }
    if (tone == describe::Tone::Neutral) {
        return static_cast<trace::Channel>(event.detail) == trace::Channel::Message
            ? ColorRole::Calm
            : ColorRole::Busy;
    }
    return colorOf(tone);
}

namespace {

struct ArrowStyle
{
    ColorRole color = ColorRole::Calm;
    double width = 1.3;
    double opacity = 0.7;
};

constexpr std::size_t maxLabelledArrows = 250;

struct MessageArrow
{
    EventId begin{};
    EventId end{}; ///< none while in flight
    NodeId from{};
    NodeId to{};
    double x1 = 0;
    double x2 = 0;
    bool dead = false;
    bool arrives = false;
    bool highlighted = true;
};

/// Returns true if the message's outcome is unknown. For example, a complete log that lacks the
/// arrival does not imply that the message is still in flight.
bool leavesTheLog(const TimelineFrame& frame, const MessageArrow& arrow)
{
    return arrow.end ? !arrow.dead && !arrow.arrives
                     : trace::capabilitiesOf(frame.trace.about()).readsLines
            && frame.lastKnown.value == frame.trace.size();
}

MessageArrow arrowOf(const TimelineFrame& frame, EventId id)
{
    const auto& event = frame.trace[id];
    MessageArrow arrow{id, frame.endOf(id), event.node, event.peer};
    arrow.x1 = frame.scale.x(id, event.at);
    arrow.x2 = arrow.end ? frame.xOf(arrow.end) : std::max(frame.right, arrow.x1 + 8);
    arrow.dead = arrow.end && trace::isLostMessage(frame.trace[arrow.end]);
    arrow.arrives = arrow.end && frame.trace[arrow.end].kind != Kind::Drop;
    arrow.x2 = leavesTheLog(frame, arrow) ? arrow.x1 + 24 : arrow.x2;
    if (frame.isDimmingActive()) {
        arrow.highlighted =
            frame.isHighlighted(id) || (arrow.end && frame.isHighlighted(arrow.end));
        if (frame.options.lightCone && arrow.highlighted) {
            // An arrow belongs to the cone if both its ends do.
            const auto& cone = frame.options.cone;
            arrow.highlighted = cone.contains(frame.trace, id)
                && (!arrow.arrives || cone.contains(frame.trace, arrow.end));
        }
    }
    return arrow;
}

std::vector<MessageArrow> arrowsInView(const TimelineFrame& frame)
{
    std::vector<MessageArrow> arrows;
    const auto take = [&](EventId id) {
        const auto& event = frame.trace[id];
        if (event.kind != Kind::Send && event.kind != Kind::Duplicate) {
            return;
        }
        const auto from = frame.yOf(event.node);
        const auto to = frame.yOf(event.peer);
        // A message that crosses a fold is visited on both sides of the fold, so skip it the second
        // time.
        const bool known = !arrows.empty() && id <= arrows.back().begin;
        if (!from || !to || known || (*from == *to && event.node != event.peer)) {
            return;
        }
        const auto arrow = arrowOf(frame, id);
        const auto selected = frame.options.selected;
        if (!frame.hides(id) || (selected && (selected == id || selected == arrow.end))) {
            arrows.push_back(arrow);
        }
    };
    for (const auto& range : frame.unfolded) {
        for (const auto id : frame.index.inFlightAt(range.begin)) {
            take(id);
        }
        for (auto number = range.begin.value; number < range.end.value; ++number) {
            take(EventId(number));
        }
    }
    return arrows;
}

/// Returns the position of the arrowhead. A lost message ends before the receiver's lane.
Point headOf(const TimelineFrame& frame, const MessageArrow& arrow)
{
    const double y1 = frame.laneYOf(arrow.from);
    const double y2 = frame.laneYOf(arrow.to);
    if (leavesTheLog(frame, arrow)) {
        return {arrow.x2,
                y2 - (y2 - y1) / std::max(std::abs(y2 - y1), 1.0) * frame.laneLayout.spacing / 2};
    }
    if (!arrow.end) {
        return {arrow.x2, y1 + (y2 - y1) * 0.6};
    }
    if (!arrow.dead) {
        return {arrow.x2, y2};
    }
    const auto reason = static_cast<trace::DropReason>(frame.trace[arrow.end].detail);
    // Place the cross between the receiver's lane and the adjacent lane on the sender's side.
    const double gap = std::clamp(y2 - y1, -frame.laneLayout.spacing, frame.laneLayout.spacing);
    if (reason == trace::DropReason::Down) {
        return {arrow.x2, y2 - std::clamp(gap / 2, -7.0, 7.0)};
    }
    const bool atOnce = arrow.x2 - arrow.x1 < 6;
    const double early = std::abs(y2 - y1) > std::abs(gap) + 1 ? 0.5 : 0.65;
    return {atOnce ? arrow.x1 + 8 : arrow.x2, y2 - gap * (atOnce ? early : 0.15)};
}

/// Refusals are red, and heartbeats faint.
ArrowStyle arrowStyleOfVoice(const TimelineFrame& frame, EventId message, double width,
                             double opacity)
{
    switch (voiceOf(frame.trace, message)) {
    case node::Voice::Refusal:
        return {ColorRole::Bad, width, 0.9};
    case node::Voice::Routine:
        return {ColorRole::Faint, 1, 0.4};
    case node::Voice::Consent:
        return {roundColorOf(frame.trace, message).value_or(ColorRole::Good), width, opacity};
    case node::Voice::Plain:
        break;
    }
    return {roundColorOf(frame.trace, message).value_or(messageColor(frame.trace[message])), width,
            opacity};
}

/// Returns true if the message is highlighted, or is the newest message on a highlighted link.
bool isSpokenOf(const TimelineFrame& frame, const MessageArrow& arrow)
{
    const auto& highlighted = frame.options.highlight;
    return std::ranges::contains(highlighted.messages, arrow.begin)
        || std::ranges::any_of(highlighted.links, [&](const auto& link) {
               // A light cone starts at one particular message, so the link's direction matters.
               if (frame.staging.shows("cone")) {
                   return frame.newestShown({link.first, link.second}) == arrow.begin;
               }
               return std::minmax(link.first, link.second) == std::minmax(arrow.from, arrow.to)
                   && frame.newestShownBetween(arrow.from, arrow.to) == arrow.begin;
           });
}

/// Returns true if the arrow is in the causal cone, but its cause is only guessed. A request's cone
/// follows whole chains of causes, so there an earlier guess in the chain counts too.
bool isGuessedInCone(const TimelineFrame& frame, const MessageArrow& arrow)
{
    const auto apex = frame.options.cone.apex();
    if (!frame.options.lightCone || !arrow.highlighted || !apex) {
        return false;
    }
    return isClient(frame.trace[apex].node) ? trace::restsOnGuess(frame.trace, arrow.begin)
                                            : trace::isCauseGuessed(frame.trace, arrow.begin);
}

ArrowEmphasis emphasisOf(const TimelineFrame& frame, const MessageArrow& arrow)
{
    const auto selected = frame.options.selected;
    return {.isSelected = selected && !hasWholeStage(frame.options)
                && (selected == arrow.begin || selected == arrow.end),
            .isSpokenOf = isSpokenOf(frame, arrow),
            .isDimmed = frame.isDimmingActive() && !arrow.highlighted,
            .isGuessed =
                trace::isInferred(frame.trace, arrow.begin) || isGuessedInCone(frame, arrow)};
}

/// An arrow leaves from the right edge of its step's box, if the step has one.
Point tailOf(const TimelineFrame& frame, const MessageArrow& arrow)
{
    const auto line = frame.lineOfMessage.find(arrow.begin);
    return line != frame.lineOfMessage.end() ? frame.lines[line->second].first
                                             : Point{arrow.x1, frame.laneYOf(arrow.from)};
}

void drawArrow(TimelineFrame& frame, const MessageArrow& arrow, ArrowStyle style)
{
    const auto color = style.color;
    const auto emphasis = emphasisOf(frame, arrow);
    const bool dimmed = emphasis.isDimmed;
    const bool chosen = emphasis.isSelected;
    const bool hasEnded = arrow.arrives || arrow.dead;
    Stroke stroke{color, style.width, hasEnded ? Dash::Solid : Dash::Dashed,
                  hasEnded ? style.opacity : style.opacity * 0.75};
    if (emphasis.isGuessed) {
        stroke.dash = Dash::Dotted;
    }
    if (chosen || (frame.isDimmingActive() && arrow.highlighted)) {
        stroke.width = chosen ? 2.2 : style.width * 1.4;
        stroke.opacity = 1;
    }
    const HitTarget target{
        HitTarget::Kind::Message, arrow.begin, arrow.from, arrow.to, 0, arrow.end};
    const Point tail = tailOf(frame, arrow);
    const Point head = headOf(frame, arrow);
    if (emphasis.isSpokenOf) {
        frame.drawClippedLine(tail, head, {ColorRole::Cursor, 7, Dash::Solid, 0.25}, false, target,
                              dimmed);
        stroke = {color == ColorRole::Faint ? ColorRole::Muted : color, std::max(stroke.width, 1.8),
                  stroke.dash};
    }
    const bool seen = frame.drawClippedLine(tail, head, stroke, arrow.arrives, target, dimmed);
    if (seen && arrow.dead && head.x >= frame.scale.gutter && head.x <= frame.scale.width) {
        frame.drawing.add(IconItem{IconKind::MessageLost, head, 9, ColorRole::Bad}, target, dimmed);
    }
    if (seen && tail.x >= frame.scale.gutter && trace::isCauseGuessed(frame.trace, arrow.begin)) {
        frame.drawing.add(guessedCauseMarker(tail, stroke.color), target, dimmed);
    }
}

/// Labels the messages that no box or round names, where no arrow crosses the label. Labels of the
/// same message type keep a minimum distance.
void labelArrows(TimelineFrame& frame, const std::vector<MessageArrow>& arrows)
{
    if (frame.laneLayout.spacing < 24) {
        return;
    }
    constexpr double size = 10.5;
    constexpr double apart = 300; ///< the distance between labels of one kind
    std::map<std::string, double> labelled;
    for (const auto& arrow : arrows) {
        const auto& event = frame.trace[arrow.begin];
        if (!event.payload || (frame.isDimmingActive() && !arrow.highlighted)
            || frame.namedEvents.contains(arrow.begin)) {
            continue;
        }
        const std::string type(event.payload->name());
        const auto near = labelled.find(type);
        if (type.empty() || (near != labelled.end() && arrow.x1 - near->second < apart)) {
            continue;
        }
        const auto label = labelOf(frame.trace, arrow.begin, frame.options.vocabulary);
        if (label.voice == node::Voice::Refusal && reasonOf(frame.trace, arrow.begin)) {
            continue; // the refusing step already shows the reason
        }
        if (label.voice == node::Voice::Routine && event.cause
            && frame.trace[event.cause].kind == Kind::Deliver) {
            continue;
        }
        const auto text = labelWithinWidth(frame.measure, label, type, size, 160);
        const Point tail = tailOf(frame, arrow);
        const Point head = headOf(frame, arrow);
        const double width = frame.measure.width(text, Typeface::Ui, size);
        const double length = std::hypot(head.x - tail.x, head.y - tail.y);
        if (length < 30 || (head.x - tail.x < width * 0.2 && length < width)) {
            continue;
        }
        // Place the label beside the arrow, between the sender's lane and the next lane.
        const double down = head.y > tail.y ? 1 : -1;
        const double drop = std::min(std::abs(head.y - tail.y), frame.laneLayout.spacing) * 0.5;
        const double share = std::abs(head.y - tail.y) > 1 ? drop / std::abs(head.y - tail.y) : 0.5;
        const double slant =
            std::min(6 * (head.x - tail.x) / std::max(std::abs(head.y - tail.y), 1.0), 40.0);
        const Point at{tail.x + (head.x - tail.x) * share + slant + 4, tail.y + down * drop + 4};
        const HitTarget target{
            HitTarget::Kind::Message, arrow.begin, arrow.from, arrow.to, 0, arrow.end};
        if (frame.tryDrawClearLabel(at, text, label.color, size, Typeface::Ui, target)) {
            labelled[type] = arrow.x1;
        }
    }
}

/// Arrows in one direction that begin in the same column and end in the same column.
struct ArrowBundle
{
    MessageArrow first{};
    EventId last{};
    std::uint64_t count = 0;
    double x1 = 0;
    double x2 = 0;
    bool highlighted = false;
};

using Bundles = std::map<std::tuple<NodeId, NodeId, int, int, bool, bool>, ArrowBundle>;

Bundles bundlesOf(const TimelineFrame& frame, const std::vector<MessageArrow>& arrows,
                  double column)
{
    Bundles bundles;
    const auto columnOf = [&](double x) { return static_cast<int>(std::floor(x / column)); };
    for (const auto& arrow : arrows) {
        auto& bundle =
            bundles[{frame.laneOf(arrow.from), frame.laneOf(arrow.to),
                     columnOf(std::max(arrow.x1, -1e6)), columnOf(std::min(arrow.x2, 1e6)),
                     arrow.dead, trace::isInferred(frame.trace, arrow.begin)}];
        if (bundle.count == 0) {
            bundle.first = arrow;
        }
        bundle.last = arrow.begin;
        bundle.x1 += arrow.x1;
        bundle.x2 += arrow.x2;
        bundle.highlighted = bundle.highlighted || arrow.highlighted;
        ++bundle.count;
    }
    return bundles;
}

void drawBundles(TimelineFrame& frame, const std::vector<MessageArrow>& arrows)
{
    auto bundles = bundlesOf(frame, arrows, 4);
    for (double column = 8; bundles.size() > maxArrows && column <= 512; column *= 2) {
        bundles = bundlesOf(frame, arrows, column);
    }
    for (const auto& [key, bundle] : bundles) {
        auto middle = bundle.first;
        const auto count = static_cast<double>(bundle.count);
        if (bundle.count == 1) {
            drawArrow(frame, middle, arrowStyleOfVoice(frame, middle.begin, 1, 0.6));
            continue;
        }
        middle.x1 = bundle.x1 / count;
        middle.x2 = bundle.x2 / count;
        const HitTarget target{
            HitTarget::Kind::Bundle, bundle.first.begin, frame.laneOf(middle.from),
            frame.laneOf(middle.to), bundle.count,       bundle.last};
        const bool dimmed = frame.isDimmingActive() && !bundle.highlighted;
        const Point tail{middle.x1, frame.laneYOf(middle.from)};
        const Point head = headOf(frame, middle);
        // Thin lines are painted several times faster than thick ones, so the count changes the
        // opacity.
        const double opacity = std::min(0.4 + 0.12 * std::log2(count), 1.0);
        const auto color = arrowStyleOfVoice(frame, bundle.first.begin, 1, 1).color;
        const auto dash = trace::isInferred(frame.trace, middle.begin) ? Dash::Dotted : Dash::Solid;
        if (!frame.drawClippedLine(tail, head, {color, 1, dash, opacity}, !middle.dead, target,
                                   dimmed)) {
            continue;
        }
        if (middle.dead) {
            frame.drawing.add(IconItem{IconKind::MessageLost, head, 9, ColorRole::Bad}, target,
                              dimmed);
        }
        if (bundle.count >= 3 && frame.laneLayout.spacing >= 24 && !dimmed) {
            const Point at{(tail.x + head.x) / 2 + 4, (tail.y + head.y) / 2 + 4};
            frame.tryDrawLabel(at,
                               fillPlaceholders(frame.options.vocabulary.times,
                                                {withThousandsSeparators(bundle.count)}),
                               color, 10.5, Typeface::Data, target);
        }
    }
}

/// Routes that are combined because there are too many.
struct CombinedRoutes
{
    NodeId from{};
    NodeId to{}; ///< the most distant receiver
    std::vector<const std::vector<std::uint32_t>*> messages;
    std::vector<std::size_t> at; ///< the position up to which each list has been counted
    std::size_t routes = 0;
};

void addRoute(CombinedRoutes& direction, const std::vector<std::uint32_t>& messages, std::size_t at)
{
    direction.messages.push_back(&messages);
    direction.at.push_back(at);
    ++direction.routes;
}

std::vector<CombinedRoutes> valuesOf(auto& directions)
{
    std::vector<CombinedRoutes> values;
    for (auto& [key, direction] : directions) {
        values.push_back(std::move(direction));
    }
    return values;
}

std::vector<CombinedRoutes> directionsInView(const TimelineFrame& frame, std::size_t maximum)
{
    std::map<Route, CombinedRoutes> single;
    std::map<std::pair<NodeId, bool>, CombinedRoutes> merged;
    for (const auto& [route, messages] : frame.index.routes()) {
        const auto from = frame.yOf(route.from);
        const auto to = frame.yOf(route.to);
        const auto [low, high] = TimelineIndex::indexRangeOf(messages, frame.first, frame.last);
        if (!from || !to || low == high || (*from == *to && route.from != route.to)) {
            continue;
        }
        const Route lanes{frame.laneOf(route.from), frame.laneOf(route.to)};
        auto& own = single[lanes];
        own.from = lanes.from;
        own.to = lanes.to;
        addRoute(own, messages, low);
        auto& group = merged[{lanes.from, *to > *from}];
        if (group.routes == 0
            || std::abs(*to - *from) > std::abs(frame.laneYOf(group.to) - *from)) {
            group.to = lanes.to;
        }
        group.from = lanes.from;
        addRoute(group, messages, low);
    }
    return single.size() <= maximum ? valuesOf(single) : valuesOf(merged);
}

struct DensityBand
{
    Rect rect{};
    HitTarget hitTarget{};
    ColorRole color = ColorRole::Calm;
    double maxOfAll = 0;
};

/// Counts the direction's messages that begin before `beyond`, continuing from the last call.
HitTarget countUpTo(CombinedRoutes& direction, EventId beyond)
{
    HitTarget target{HitTarget::Kind::Bundle, {}, direction.from, direction.to};
    for (std::size_t i = 0; i < direction.messages.size(); ++i) {
        const auto& list = *direction.messages[i];
        const auto begin = list.begin() + static_cast<std::ptrdiff_t>(direction.at[i]);
        // The boundary is usually close, so use an exponential search followed by a binary search.
        auto step = std::ptrdiff_t{16};
        auto high = begin;
        while (high != list.end() && *high < beyond.value) {
            high = list.end() - high > step ? high + step : list.end();
            step *= 2;
        }
        const auto next = std::lower_bound(begin, high, beyond.value);
        if (next == begin) {
            continue;
        }
        const EventId first(*begin);
        const EventId last(*std::prev(next));
        target.event = target.event ? std::min(target.event, first) : first;
        target.last = std::max(target.last, last);
        target.count += static_cast<std::uint64_t>(next - begin);
        direction.at[i] = static_cast<std::size_t>(next - list.begin());
    }
    return target;
}

/// Draws the messages as density bands, one per pixel column and direction. This is used when there
/// are too many messages for arrows.
void drawBands(TimelineFrame& frame)
{
    const auto& scale = frame.scale;
    auto directions = directionsInView(frame, 60);
    if (directions.empty()) {
        return;
    }
    const auto lanes = static_cast<double>(directions.size());
    const double plot = std::max(1.0, scale.width - scale.gutter);
    const double column =
        std::ceil(std::max({4.0, lanes, plot * lanes / static_cast<double>(maxBundles)}));
    const double part = std::max(1.0, std::floor(column / lanes));
    std::vector<DensityBand> bands;
    std::uint64_t maximum = 2;
    for (const double x : columnEdges(scale.gutter, scale.width, column)) {
        const auto beyond = frame.index.firstAtOrAfter(scale.at(std::min(x + column, scale.width)));
        for (std::size_t i = 0; i < directions.size(); ++i) {
            const auto subject = countUpTo(directions[i], beyond);
            if (subject.count == 0) {
                continue;
            }
            const double y1 = frame.laneYOf(subject.node);
            const double y2 = frame.laneYOf(subject.peer);
            const double left = x + std::floor(column * static_cast<double>(i) / lanes);
            const double width = std::min(std::max(1.0, part - 1), 4.0);
            bands.push_back({{left, std::min(y1, y2), width, std::abs(y2 - y1)},
                             subject,
                             messageColor(frame.trace[subject.event])});
            maximum = std::max(maximum, subject.count);
        }
    }
    const double loudest = std::log1p(static_cast<double>(maximum));
    for (const auto& band : bands) {
        const double share = std::log1p(static_cast<double>(band.hitTarget.count)) / loudest;
        // Only eight opacities, so that a painter can draw many bands at once.
        const double opacity = 0.12 + 0.6 * std::ceil(share * 8) / 8;
        const bool dimmed = frame.isDimmingActive()
            && !(frame.isHighlighted(band.hitTarget.event)
                 || frame.isHighlighted(band.hitTarget.last));
        frame.drawing.add(RectItem{band.rect, 0, {band.color, opacity}}, band.hitTarget, dimmed);
    }
    std::ranges::stable_sort(bands, std::ranges::greater{},
                             [](const DensityBand& band) { return band.hitTarget.count; });
    const auto named = std::min<std::size_t>(bands.size(), 24);
    for (std::size_t i = 0; i < named && frame.laneLayout.spacing >= 24; ++i) {
        const auto& band = bands[i];
        const double gap = frame.laneYOf(band.hitTarget.peer) > frame.laneYOf(band.hitTarget.node)
            ? frame.laneLayout.spacing / 2
            : -frame.laneLayout.spacing / 2;
        frame.tryDrawLabel({band.rect.x + 4, frame.laneYOf(band.hitTarget.node) + gap + 4},
                           fillPlaceholders(frame.options.vocabulary.times,
                                            {withThousandsSeparators(band.hitTarget.count)}),
                           ColorRole::Muted, 10.5, Typeface::Data, band.hitTarget);
    }
}

} // namespace

ArrowEmphasis emphasisOf(const TimelineFrame& frame, EventId message)
{
    return emphasisOf(frame, arrowOf(frame, message));
}

void findArrowLines(TimelineFrame& frame)
{
    constexpr std::uint64_t maxEvents = 8 * maxLabelledArrows;
    const auto arrows = frame.last && frame.eventsInView() <= maxEvents
        ? arrowsInView(frame)
        : std::vector<MessageArrow>();
    for (std::size_t i = 0; i < arrows.size() && arrows.size() <= maxArrows; ++i) {
        frame.lines.emplace_back(tailOf(frame, arrows[i]), headOf(frame, arrows[i]));
        frame.lineOfMessage.emplace(arrows[i].begin, i);
    }
}

void drawMessages(TimelineFrame& frame)
{
    if (!frame.last) {
        return;
    }
    if (frame.eventsInView() > maxUnbundledEvents) {
        drawBands(frame);
        drawEvents(frame);
        drawMatches(frame);
        return;
    }
    const auto arrows = arrowsInView(frame);
    if (arrows.size() > maxArrows) {
        drawBundles(frame, arrows);
    } else {
        const bool many = arrows.size() > maxLabelledArrows;
        for (const bool highlighted : {false, true}) {
            for (const auto& arrow : arrows) {
                if (arrow.highlighted == highlighted) {
                    drawArrow(
                        frame, arrow,
                        arrowStyleOfVoice(frame, arrow.begin, many ? 1 : 1.3, many ? 0.6 : 0.7));
                }
            }
        }
    }
    drawEvents(frame);
    drawMatches(frame);
    if (arrows.size() <= maxLabelledArrows) {
        labelArrows(frame, arrows);
    }
}

} // namespace lightcone::render

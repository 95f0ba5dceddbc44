#include "engine/render/timeline/steps.h"

#include "engine/core/hash.h"
#include "engine/render/timeline/steps_layout.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/duration_text.h"
#include "engine/trace/logged.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <tuple>

namespace lightcone::render {

using trace::Kind;

namespace {

/// Lays out more and more events around the anchor, until they fill the picture.
AxisLayout fillAxis(const TimelineFrame& frame, const StepAxisView& view)
{
    constexpr std::size_t maximum = 8'192;
    constexpr double reach = 300; // of words and arrows from outside into the picture
    const double left = frame.scale.gutter + 14;
    const double right = frame.scale.width - 8;
    for (std::size_t before = 96, after = 96;;) {
        const auto chosen = chooseAxisEvents(frame, view, before, after);
        auto layout = layOutAxis(frame, view, chosen);
        double by = right - layout.extent;
        if (view.anchor) {
            const auto anchor = std::min(view.anchor, frame.lastKnown);
            const TimeScale own{.steps = std::make_shared<StepAxis>(layout.axis)};
            const double requested = view.x - own.x(anchor, frame.trace[anchor].at);
            by = chosen.toEnd ? std::max(by, requested) : requested;
        }
        by = chosen.fromBegin ? std::min(by, left) : by;
        const bool lacksLeft = !chosen.fromBegin && by > left - reach && before < maximum;
        const bool lacksRight =
            !chosen.toEnd && layout.axis.positions.back().x + by < right + reach && after < maximum;
        if (!lacksLeft && !lacksRight) {
            layout.move(by);
            layout.axis.showsBegin = chosen.fromBegin && by >= left - 0.5;
            layout.axis.showsEnd = chosen.toEnd && layout.extent <= right + 0.5;
            return layout;
        }
        before *= lacksLeft ? 2 : 1;
        after *= lacksRight ? 2 : 1;
    }
}

void drawIdleTimes(TimelineFrame& frame)
{
    const auto& scale = frame.scale;
    for (const auto& idle : scale.steps->idle) {
        const double left = std::max(idle.left, scale.gutter);
        const double right = std::min(idle.right, scale.width);
        if (left >= right) {
            continue;
        }
        // Its count says whether a click has something to unfold.
        const HitTarget target{
            HitTarget::Kind::Fold,           idle.from.event, {}, {}, idle.hides ? 1U : 0U,
            EventId(idle.to.event.value - 1)};
        frame.drawing.add(
            RectItem{{left, 22, right - left, scale.height - 23}, 5, {ColorRole::Faint, 0.13}},
            target);
        if (!trace::capabilitiesOf(frame.trace.about()).seesTimes) {
            continue;
        }
        const auto text = trace::durationText(idle.to.at - idle.from.at);
        const double width = frame.measure.width(text, Typeface::Ui, 10.5);
        const Rect box{(idle.left + idle.right - width) / 2, scale.height - 13, width, 11};
        if (box.x >= left && box.x + width <= right && frame.labels.tryReserve(box)) {
            frame.drawing.add(TextItem{{box.x, scale.height - 4}, text, ColorRole::Muted, 10.5},
                              target);
        }
    }
}

/// The time of the events that begin something.
void drawTimesOfSteps(TimelineFrame& frame)
{
    const auto& scale = frame.scale;
    frame.drawing.add(RectItem{{0, 0, scale.width, 18}, 0, {ColorRole::Background}});
    double free = scale.gutter;
    std::string before;
    for (const auto& knot : scale.steps->positions) {
        if (knot.x < free || knot.event > frame.lastKnown) {
            continue;
        }
        const auto& event = frame.trace[knot.event];
        const bool afterIdle = std::ranges::any_of(
            scale.steps->idle, [&](const auto& idle) { return idle.to.event == knot.event; });
        if (!afterIdle && !trace::capabilitiesOf(frame.trace.about()).readsLines
            && event.kind != Kind::Timer && event.kind != Kind::Request && event.kind != Kind::Start
            && landmarkStyleOf(event).weight < 4) {
            continue;
        }
        const auto time = knot.at.time_since_epoch();
        const auto text = time < std::chrono::seconds(1)
            ? trace::durationText(time)
            : toText(std::chrono::round<std::chrono::milliseconds>(time));
        const double width = frame.measure.width(text, Typeface::Data, 10.5);
        if (text != before && knot.x - 4 + width <= scale.width) {
            frame.drawing.add(
                TextItem{{knot.x - 4, 13}, text, ColorRole::Faint, 10.5, Typeface::Data});
            free = knot.x + width + 40;
            before = text;
        }
    }
}

std::vector<EventId> messagesOfSteps(const TimelineFrame& frame)
{
    constexpr std::size_t maxFromOutside = 60;
    auto messages = frame.index.inFlightAt(frame.first);
    messages.erase(messages.begin(),
                   messages.end()
                       - static_cast<std::ptrdiff_t>(std::min(messages.size(), maxFromOutside)));
    for (const auto& range : frame.unfolded) {
        for (auto number = range.begin.value; number < range.end.value; ++number) {
            messages.emplace_back(number);
        }
    }
    const auto& highlighted = frame.options.highlight.messages;
    std::ranges::copy(highlighted, std::back_inserter(messages));
    std::erase_if(messages, [&](EventId id) {
        if (!id || id > frame.lastKnown) {
            return true;
        }
        const auto& event = frame.trace[id];
        const auto from = frame.yOf(event.node);
        const auto to = frame.yOf(event.peer);
        return (event.kind != Kind::Send && event.kind != Kind::Duplicate) || !from || !to
            || (*from == *to && event.node != event.peer) || frame.hides(id);
    });
    std::ranges::sort(messages);
    messages.erase(std::unique(messages.begin(), messages.end()), messages.end());
    return messages;
}

void drawArrowsOfSteps(TimelineFrame& frame, const StepAxisView& view, const AxisLayout& layout)
{
    for (const auto id : messagesOfSteps(frame)) {
        if (layout.axis.positions.back().event > frame.lastKnown && view.isPending(id)) {
            continue;
        }
        const auto end = frame.endOf(id);
        if (const auto known = layout.arrows.find(id); known != layout.arrows.end()) {
            drawMessage(frame, id, known->second);
        } else if (id < layout.axis.positions.front().event) {
            drawMessage(frame, id,
                        {labelOf(frame.trace, id, frame.options.vocabulary).color, 1, 0.5});
        } else if (!layout.axis.isFolded(id) && !(end && layout.axis.isFolded(end))) {
            drawMessage(frame, id, {ColorRole::Faint, 1, 0.3});
        }
    }
}

void drawSignOfStep(TimelineFrame& frame, EventId id, double x)
{
    const auto& event = frame.trace[id];
    const auto look = landmarkStyleOf(event);
    const HitTarget target{HitTarget::Kind::Fault, id, event.node, event.peer};
    const auto from = frame.yOf(event.node);
    const auto to = frame.yOf(event.peer);
    if (isOfOneNode(event) && from) {
        frame.drawing.add(
            IconItem{look.icon, {x, *from}, std::min(17.0, frame.laneLayout.spacing), look.color},
            target);
    } else if (isNarration(event)) {
        const bool free = frame.labels.tryReserve({x - 6, landmarkRowY - 6, 12, 12});
        if (free || look.color == ColorRole::Bad) {
            frame.drawing.add(IconItem{look.icon, {x, landmarkRowY}, 12, look.color}, target);
        }
    } else if (const auto count = countSimultaneous(frame, id); count > 0) {
        const bool single = count == 1 && from && to;
        frame.drawing.add(LineItem{{x, single ? *from : landmarkRowY},
                                   {x, single ? *to : frame.scale.height - 8},
                                   {look.color, 1.4, Dash::Dashed, 0.8}},
                          target);
        frame.drawing.add(IconItem{look.icon, {x, landmarkRowY}, 15, look.color}, target);
    }
}

/// Signs, timers and notes. Outside of lessons also narration, and writes to the disk.
void drawEventsOfSteps(TimelineFrame& frame, const AxisLayout& layout)
{
    const bool lesson = frame.options.lesson;
    const auto isInView = [&](double x) {
        return x >= frame.scale.gutter && x <= frame.scale.width;
    };
    for (const auto& range : frame.unfolded) {
        for (auto number = range.begin.value; number < range.end.value; ++number) {
            const EventId id(number);
            const auto& event = frame.trace[id];
            const double x = frame.xOf(id);
            const auto y = frame.yOf(event.node);
            const bool writes = event.kind == Kind::Write || event.kind == Kind::Sync;
            if (!isInView(x) || !y) {
                continue;
            }
            if (event.kind == Kind::Note && !lesson) {
                frame.drawing.add(RectItem{{x - 1, *y - 5, 2, 10}, 0, {ColorRole::Strong, 0.9}},
                                  {HitTarget::Kind::Event, id, event.node, event.peer},
                                  frame.isDimmingActive() && !frame.isHighlighted(id));
            } else if (std::ranges::binary_search(layout.timers, id) || (writes && !lesson)) {
                double free = 0;
                drawDot(frame, id, *y, free);
            }
        }
    }
    const auto& landmarks = frame.index.landmarks();
    const auto [low, high] = TimelineIndex::indexRangeOf(landmarks, frame.first, frame.last);
    for (auto i = low; i < std::min(high, low + maxTicks); ++i) {
        const EventId id(landmarks[i]);
        const auto& event = frame.trace[id];
        const bool reported = isNarration(event) && (lesson || event.kind == Kind::Act);
        if (const double x = frame.xOf(id); isInView(x) && !reported && frame.shows(id)) {
            drawSignOfStep(frame, id, x);
        }
    }
}

void drawCaptions(TimelineFrame& frame, const AxisLayout& layout)
{
    for (const auto& caption : layout.captions) {
        const auto id = caption.hitTarget.event;
        const bool dimmed = caption.hitTarget.kind == HitTarget::Kind::Message
            ? isDimmed(frame, id)
            : frame.isDimmingActive() && !frame.isHighlighted(id);
        if (caption.frame) {
            drawLaneMark(frame, caption, layout.size, dimmed);
        } else {
            frame.tryDrawLabel(caption.at, caption.text, caption.color, layout.size, caption.face,
                               caption.hitTarget, dimmed);
        }
    }
}

/// An item has the same key in all pictures, so that it can glide from one to the next.
void giveKeysBySubject(Drawing& drawing)
{
    std::map<std::uint64_t, std::uint64_t> seen;
    auto& items = drawing.items;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const bool isPlate = items[i].hitTarget.kind == HitTarget::Kind::None
            && i + 1 < items.size() && std::holds_alternative<TextItem>(items[i + 1].shape);
        const auto& subject = items[isPlate ? i + 1 : i].hitTarget;
        if (!subject.event || subject.kind == HitTarget::Kind::Choice) {
            continue;
        }
        Hasher hasher;
        hasher.add(static_cast<std::uint64_t>(subject.kind));
        hasher.add(subject.event.value);
        hasher.add(items[i].shape.index());
        hasher.add(seen[hasher.value()]++);
        items[i].key = hasher.value() | 1U;
    }
}

StepAxisPicture stepsInUsualSize(const TimelineIndex& index, const TimeScale& size,
                                 const StepAxisView& view, const TimelineOptions& options,
                                 const TextMeasure& measure)
{
    StepAxisPicture picture{{.width = size.width, .height = size.height, .gutter = size.gutter},
                            {}};
    auto& scale = picture.scale;
    TimelineFrame lanes(index, scale, options, measure, view.last);
    if (!lanes.lastKnown || options.lanes.empty()) {
        for (const auto& [node, y] : lanes.laneY) {
            lanes.drawClippedLine({scale.gutter, y}, {scale.width, y}, {}, false, {}, false);
        }
        drawGutter(lanes);
        picture.drawing = std::move(lanes.drawing);
        return picture;
    }
    const auto layout = fillAxis(lanes, view);
    scale.steps = std::make_shared<StepAxis>(layout.axis);
    scale.first = scale.at(scale.gutter);
    picture.extent = layout.extent;

    TimelineFrame frame(index, scale, options, measure, view.last);
    const bool showsPending = view.pending && layout.axis.positions.back().event > frame.lastKnown;
    if (showsPending) {
        drawPendingArea(frame);
    }
    drawIdleTimes(frame);
    drawLightCone(frame);
    drawLanes(frame);
    drawOperations(frame);
    drawArrowsOfSteps(frame, view, layout);
    drawClockLabels(frame, layout.stamps);
    drawCaptions(frame, layout);
    labelRoles(frame);
    drawEventsOfSteps(frame, layout);
    drawMatches(frame);
    drawAnnotations(frame);
    drawPerspective(frame);
    if (showsPending) {
        drawPendingMarks(frame, *view.pending, layout.pendingLeft);
    }
    drawGutter(frame);
    if (trace::capabilitiesOf(index.trace().about()).seesTimes && frame.staging.shows("timers")) {
        drawTimesOfSteps(frame);
    }
    giveKeysBySubject(frame.drawing);
    if (options.showCursor) {
        frame.drawing.addDrawing(
            drawTimelineCursor(index.trace(), frame.lastKnown.value, scale, options), {});
    }
    picture.drawing = std::move(frame.drawing);
    return picture;
}

void magnify(StepAxisPicture& picture, double factor)
{
    auto& scale = picture.scale;
    scale.gutter *= factor;
    picture.extent *= factor;
    picture.drawing.enlarge(factor, {});
    if (!scale.steps) {
        return;
    }
    auto axis = *scale.steps;
    for (auto& knot : axis.positions) {
        knot.x *= factor;
    }
    for (auto& idle : axis.idle) {
        for (auto* x : {&idle.from.x, &idle.to.x, &idle.left, &idle.right}) {
            *x *= factor;
        }
    }
    scale.steps = std::make_shared<StepAxis>(std::move(axis));
}

} // namespace

StepAxisPicture drawStepTimeline(const TimelineIndex& index, const TimeScale& size,
                                 const StepAxisView& view, const TimelineOptions& options,
                                 const TextMeasure& measure)
{
    if (!hasWholeStage(options)) {
        return stepsInUsualSize(index, size, view, options, measure);
    }
    // The picture is laid out in less room, and enlarged.
    const double needed = 42 + 60 * static_cast<double>(options.lanes.size());
    const double factor = std::clamp(std::min(size.width / 700, size.height / needed), 1.0, 1.8);
    const TimeScale less{
        .width = size.width / factor, .height = size.height / factor, .gutter = size.gutter};
    auto near = view;
    near.x /= factor;
    auto picture = stepsInUsualSize(index, less, near, options, measure);
    magnify(picture, factor);
    picture.scale.width = picture.drawing.width = size.width;
    picture.scale.height = picture.drawing.height = size.height;
    return picture;
}

} // namespace lightcone::render

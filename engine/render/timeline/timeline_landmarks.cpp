#include "engine/render/drawing/absence.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/sentence.h"
#include "engine/render/timeline/timeline_frame.h"
#include "engine/trace/node_conditions.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace lightcone::render {

namespace {

using trace::Kind;

constexpr double cell = 15; ///< icons closer than this are merged into one with a count

/// Truncates a text to `maximum` characters. A CJK character counts as two.
std::string shortened(const std::string& text, std::size_t maximum)
{
    std::size_t room = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const auto byte = static_cast<unsigned char>(text[at]);
        const bool inside = (byte & 0xC0U) == 0x80U;
        room += inside ? 0 : byte >= 0xE3U ? 2 : 1;
        if (room > maximum) {
            return text.substr(0, at) + "…";
        }
    }
    return text;
}

std::string signText(const TimelineFrame& frame, const trace::Event& event)
{
    const auto& words = frame.options.vocabulary;
    const auto& about = frame.about();
    const auto name = about.nameOf(event.node);
    if (event.kind == Kind::Link || trace::setsNodeCondition(event.kind)) {
        return trace::conditionText(event);
    }
    switch (event.kind) {
    case Kind::Crash:
        return fillPlaceholders(downNodeLabels(about, event, words).sign, {name});
    case Kind::Restart:
        return fillPlaceholders(words.restarted, {name});
    case Kind::Pause:
        return fillPlaceholders(words.paused, {name});
    case Kind::Resume:
        return fillPlaceholders(words.resumed, {name});
    case Kind::Cut:
    case Kind::Heal:
        if (event.detail != static_cast<std::uint8_t>(trace::Direction::OneWay)) {
            return landmarkLabel(about, event, 1, words);
        }
        return fillPlaceholders(event.kind == Kind::Cut ? words.cut : words.healed,
                                {name, about.nameOf(event.peer)});
    case Kind::Act:
        return {};
    default:
        if (frame.options.lesson) {
            return landmarkLabel(about, event, 1, words);
        }
        const auto text = words.translate(trace::textOf(event));
        return shortened(text.substr(0, text.find('\n')), 60);
    }
}

struct LandmarkIcon
{
    EventId first{};
    EventId last{};
    EventId shown{};
    LandmarkStyle style{};
    std::uint64_t count = 0;
    double x = 0;
    double y = 0;
};

bool isOnLane(Kind kind)
{
    return kind == Kind::Gap || (kind != Kind::Rule && trace::isFaultOrRepair(kind));
}

/// Returns the y of an event's icon. A link event is placed midway between its two lanes.
double rowOf(const TimelineFrame& frame, const trace::Event& event)
{
    const auto y = frame.yOf(event.node);
    if (!isOnLane(event.kind) || !y) {
        return landmarkRowY;
    }
    const auto peer = frame.yOf(event.peer);
    const bool between =
        event.kind == Kind::Cut || event.kind == Kind::Heal || event.kind == Kind::Link;
    return between && peer ? (*y + *peer) / 2 : *y;
}

std::vector<LandmarkIcon> signsInView(const TimelineFrame& frame)
{
    const auto& landmarks = frame.index.landmarks();
    const auto [low, high] = TimelineIndex::indexRangeOf(landmarks, frame.first, frame.last);
    std::map<std::pair<int, int>, LandmarkIcon> cells;
    const bool crowded = high - low > 20'000;
    for (auto i = low; i < high;) {
        const EventId id(landmarks[i]);
        const auto& event = frame.trace[id];
        if ((frame.options.lesson && isNarration(event)) || !frame.shows(id)) {
            ++i;
            continue;
        }
        const double x = frame.scale.x(event.at);
        const double y = crowded ? landmarkRowY : rowOf(frame, event);
        const auto column = static_cast<int>(std::floor(x / cell));
        auto next = i + 1;
        if (crowded) {
            const auto beyond = frame.index.firstAtOrAfter(frame.scale.at((column + 1) * cell));
            next = std::max(
                next,
                TimelineIndex::indexRangeOf(landmarks, EventId(1), EventId(beyond.value - 1))
                    .second);
        }
        auto& sign = cells[{static_cast<int>(std::lround(y)), column}];
        const auto look = landmarkStyleOf(event);
        if (sign.count == 0 || look.weight > sign.style.weight) {
            sign.style = look;
            sign.shown = id;
            sign.x = x;
            sign.y = y;
        }
        sign.first = sign.count == 0 ? id : sign.first;
        sign.last = EventId(landmarks[next - 1]);
        sign.count += next - i;
        i = next;
    }
    std::vector<LandmarkIcon> signs;
    for (const auto& [place, sign] : cells) {
        if (sign.x >= frame.scale.gutter && (sign.y == landmarkRowY || sign.y >= rulerHeight - 4)) {
            signs.push_back(sign);
        }
    }
    std::ranges::stable_sort(signs, std::ranges::greater{},
                             [](const LandmarkIcon& sign) { return sign.style.weight; });
    return signs;
}

void drawSign(TimelineFrame& frame, const LandmarkIcon& sign)
{
    const auto& event = frame.trace[sign.shown];
    HitTarget target{HitTarget::Kind::Fault, sign.shown, event.node, event.peer, 0, sign.last};
    if (sign.count > 1) {
        target = {
            HitTarget::Kind::Bundle, sign.first, event.node, event.peer, sign.count, sign.last};
    }
    const auto from = frame.yOf(event.node);
    const auto to = frame.yOf(event.peer);
    if ((event.kind == Kind::Cut || event.kind == Kind::Heal) && from && to) {
        frame.drawing.add(
            LineItem{
                {sign.x, *from}, {sign.x, *to}, {sign.style.color, 1.2, Dash::Dashed, 0.7}, false},
            target);
    }
    if (event.kind == Kind::Violation) {
        frame.drawing.add(LineItem{{sign.x, landmarkRowY},
                                   {sign.x, frame.scale.height},
                                   {ColorRole::Bad, 1.2, Dash::Dotted, 0.8},
                                   false},
                          target);
    }
    const double size = std::min(event.kind == Kind::Crash ? 17.0 : 14.0, frame.laneLayout.spacing);
    frame.drawing.add(IconItem{sign.style.icon, {sign.x, sign.y}, size, sign.style.color}, target);
    frame.labels.reserve({sign.x - size / 2, sign.y - size / 2, size, size});
}

/// Link cuts or heals at the same instant, as in a partition. They share one label.
struct SimultaneousLinkChanges
{
    EventId first;
    std::uint64_t count = 1;
};

SimultaneousLinkChanges linksAround(const TimelineFrame& frame, EventId id)
{
    constexpr std::uint64_t maxLinks = 1'000;
    const auto& event = frame.trace[id];
    const auto isAlike = [&](std::uint64_t other) {
        return other >= 1 && other <= frame.index.size()
            && frame.trace[EventId(other)].at == event.at
            && (frame.trace[EventId(other)].kind == event.kind
                || frame.trace[EventId(other)].kind == Kind::Act);
    };
    SimultaneousLinkChanges links{id};
    for (const int step : {-1, 1}) {
        for (auto other = id.value + static_cast<std::uint64_t>(step);
             links.count < maxLinks && isAlike(other); other += static_cast<std::uint64_t>(step)) {
            if (frame.trace[EventId(other)].kind == event.kind) {
                ++links.count;
                links.first = std::min(links.first, EventId(other));
            }
        }
    }
    return links;
}

void labelSign(TimelineFrame& frame, const LandmarkIcon& sign, std::set<EventId>& labelled)
{
    const auto& event = frame.trace[sign.shown];
    const HitTarget target{HitTarget::Kind::Fault, sign.shown, event.node, event.peer};
    auto text = signText(frame, event);
    const auto links = event.kind == Kind::Cut || event.kind == Kind::Heal
        ? linksAround(frame, sign.shown)
        : SimultaneousLinkChanges{sign.shown};
    if (labelled.contains(links.first)) {
        return;
    }
    if (links.count > 1 && sign.count <= links.count) {
        text = landmarkLabel(frame.about(), event, links.count, frame.options.vocabulary);
    } else if (sign.count > 1) {
        // Name the most important of the merged events, or show only a count if all are minor.
        const auto others = fillPlaceholders(frame.options.vocabulary.more,
                                             {withThousandsSeparators(sign.count - 1)});
        text = sign.style.weight >= 5 ? text + " " + others
                                      : fillPlaceholders(frame.options.vocabulary.times,
                                                         {withThousandsSeparators(sign.count)});
    }
    if (text.empty()) {
        return;
    }
    const bool strong = sign.style.weight >= 5;
    const auto face = strong && sign.count == 1 ? Typeface::UiBold : Typeface::Ui;
    const auto color = sign.y == landmarkRowY && !strong ? ColorRole::Muted : sign.style.color;
    const double width = frame.measure.width(text, face, 10.5);
    const bool flag = sign.y == landmarkRowY;
    for (const auto at : {Point{sign.x + 11, sign.y + (flag ? 4 : -9)},
                          Point{sign.x + 11, sign.y + (flag ? 4 : 17)},
                          Point{sign.x - 11 - width, sign.y + (flag ? 4 : -9)}}) {
        if (frame.tryDrawLabel(at, text, color, 10.5, face, target)) {
            labelled.insert(links.first);
            return;
        }
    }
}

bool labelNote(TimelineFrame& frame, EventId id, double y, ColorRole color, Typeface face,
               double size)
{
    const auto& event = frame.trace[id];
    const auto note = trace::textOf(event);
    if (note.empty() || !frame.shows(id)) {
        return false;
    }
    const auto text = noteWithNodeName(frame.about(), event.node, note,
                                       shortened(frame.options.vocabulary.translate(note), 70));
    const double x = frame.scale.x(event.at);
    const double width = frame.measure.width(text, face, size);
    const HitTarget target{HitTarget::Kind::Event, id, event.node, event.peer};
    const bool dimmed = frame.isDimmingActive() && !frame.isHighlighted(id);
    // A label starts to the right of its event, so that the labels are in event order. Only the
    // selected note may shift left, so that it stays readable at the right edge.
    const double left =
        color == ColorRole::Cursor ? std::min(x + 10, frame.scale.width - width - 3) : x + 10;
    for (const auto at : {Point{left, y + 20}, Point{left, y - 10}}) {
        if (color == ColorRole::Cursor
                ? frame.tryDrawLabel(at, text, color, size, face, target, dimmed)
                : frame.tryDrawClearLabel(at, text, color, size, face, target, dimmed)) {
            return true;
        }
    }
    return false;
}

/// Draws the selected step's note in bold, before the other notes take the space. Returns the
/// note's event.
EventId labelSelected(TimelineFrame& frame)
{
    const auto selected = frame.options.selected;
    if (!selected || selected.value > frame.index.size()) {
        return {};
    }
    auto candidates = frame.index.index().effectsOf(selected);
    candidates.insert(candidates.begin(), selected);
    for (const auto id : candidates) {
        const auto y = frame.yOf(frame.trace[id].node);
        if (frame.trace[id].kind == Kind::Note && y
            && (frame.namedEvents.contains(id)
                || labelNote(frame, id, *y, ColorRole::Cursor, Typeface::UiBold, 11.5))) {
            return id;
        }
    }
    return {};
}

void drawNotes(TimelineFrame& frame, EventId labelled)
{
    const auto& notes = frame.index.notes();
    const auto [low, high] = TimelineIndex::indexRangeOf(notes, frame.first, frame.last);
    constexpr double column = 4;
    const auto columnOf = [&](EventId id) {
        return static_cast<int>(std::floor(frame.xOf(id) / column));
    };
    std::map<std::pair<NodeId, int>, std::pair<EventId, std::uint64_t>> ticks;
    // With this many notes, jump from one pixel column to the next instead of visiting each note.
    const bool crowded = high - low > 4'000;
    for (auto i = low; i < high;) {
        const EventId id(notes[i]);
        auto next = i + 1;
        if (crowded) {
            const auto beyond =
                frame.index.firstAtOrAfter(frame.scale.at((columnOf(id) + 1) * column));
            next = std::max(
                next,
                TimelineIndex::indexRangeOf(notes, EventId(1), EventId(beyond.value - 1)).second);
        }
        auto& tick = ticks[{frame.trace[id].node, columnOf(id)}];
        tick.first = tick.second == 0 ? id : tick.first;
        tick.second += next - i;
        i = next;
    }
    int tries = 0;
    for (const auto& [place, tick] : ticks) {
        const auto& [id, count] = tick;
        const auto& event = frame.trace[id];
        const auto y = frame.yOf(event.node);
        const double x = frame.xOf(id);
        if (!y || *y < rulerHeight - 4 || x < frame.scale.gutter || !frame.shows(id)) {
            continue;
        }
        HitTarget target{HitTarget::Kind::Event, id, event.node, event.peer};
        if (count > 1) {
            target = {HitTarget::Kind::Bundle, id, event.node, event.peer, count, id};
        }
        if (count == 1
            && (frame.namedEvents.contains(id) || frame.namedEvents.contains(event.cause))) {
            continue;
        }
        const bool dimmed = frame.isDimmingActive() && !frame.isHighlighted(id);
        const double half = std::min(8.0, frame.laneLayout.spacing / 2);
        frame.drawing.add(RectItem{{x - 1, *y - half, 2, 2 * half}, 0, {ColorRole::Strong, 0.9}},
                          target, dimmed);
        if (id != labelled && frame.laneLayout.spacing >= 30 && ++tries <= 120
            && !trace::isPollNote(frame.about(), event)) {
            labelNote(frame, id, *y, ColorRole::Muted, Typeface::Ui, 10.5);
        }
    }
}

/// Labels the steps that refused or ignored a message with their reasons, if the zoom is close
/// enough to see single steps.
void labelReasons(TimelineFrame& frame)
{
    constexpr double size = 10.5;
    if (frame.eventsInView() > 2'000 || !frame.staging.shows("reasons")) {
        return;
    }
    for (const auto& range : frame.unfolded) {
        for (auto number = range.begin.value; number < range.end.value; ++number) {
            const EventId id(number);
            const auto reason = reasonAt(frame.index, id, frame.lastKnown);
            const auto y = reason ? frame.yOf(frame.trace[id].node) : std::nullopt;
            if (!y || frame.namedEvents.contains(id)) {
                continue;
            }
            const auto text = textOf(*reason, frame.options.vocabulary);
            const auto color =
                reason->kind == node::Reason::Kind::Refuses ? ColorRole::Bad : ColorRole::Muted;
            const HitTarget target{HitTarget::Kind::Event, id, frame.trace[id].node};
            const auto put = [&](const std::string& form, double down) {
                return frame.tryDrawClearLabel({frame.xOf(id) + 10, *y + down}, form, color, size,
                                               Typeface::Ui, target,
                                               frame.isDimmingActive() && !frame.isHighlighted(id));
            };
            if (!put(text, -7) && !put(text, 15) && !put(shortForm(text), -7)) {
                put(shortForm(text), 15);
            }
        }
    }
}

} // namespace

void drawLandmarks(TimelineFrame& frame)
{
    const auto signs = frame.last ? signsInView(frame) : std::vector<LandmarkIcon>{};
    for (auto sign = signs.rbegin(); sign != signs.rend(); ++sign) {
        drawSign(frame, *sign);
    }
    const auto labelSigns = [&](bool faults) {
        int labels = 0;
        std::set<EventId> labelled;
        for (const auto& sign : signs) {
            if ((sign.style.weight >= 4) == faults && ++labels <= 60) {
                labelSign(frame, sign, labelled);
            }
        }
    };
    labelSigns(true);
    drawStepsInTime(frame);
    labelRoles(frame);
    const auto labelled = labelSelected(frame);
    labelSigns(false);
    if (frame.last) {
        labelReasons(frame);
        drawNotes(frame, labelled);
    }
}

} // namespace lightcone::render

#include "engine/render/boards/queue_lane.h"

#include "engine/render/boards/per_node.h"
#include "engine/render/topology/topology_load.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::render {

using describe::Facet;
using describe::ShapeKind;
using describe::Value;

namespace {

constexpr std::size_t maxSendsRead = 80;

/// Returns the arrival times in a list or map of requests, taken from the first Instant field of
/// each record. A map whose keys are nodes holds no requests, and gives an empty result.
std::vector<Instant> arrivalsIn(const Value& field)
{
    const auto* map = valueOfKind(&field, ShapeKind::Map);
    const auto& elements = elementsOf(map != nullptr ? map : valueOfKind(&field, ShapeKind::List));
    if (elements.empty()
        || (map != nullptr && valueOfKind(elements.data(), ShapeKind::Node) != nullptr)) {
        return {};
    }
    std::vector<Instant> arrivals;
    for (std::size_t i = map != nullptr ? 1 : 0; i < elements.size(); i += map != nullptr ? 2 : 1) {
        const auto& fields = elementsOf(valueOfKind(&elements[i], ShapeKind::Record));
        const auto found = std::ranges::find_if(fields, [](const Value& each) {
            return valueOfKind(&each, ShapeKind::Instant) != nullptr;
        });
        if (found == fields.end()) {
            return {};
        }
        arrivals.push_back(found->held().asInstant());
    }
    return arrivals;
}

/// Finds the arrival times of the `length` queued requests in a node's state. The requests may be
/// in one list, or spread over all lists. Returns an empty vector if the counts do not match.
std::vector<Instant> arrivalsAt(const Value& state, std::uint64_t length)
{
    std::vector<Instant> all;
    for (const auto& field : state.children()) {
        auto some = arrivalsIn(field);
        if (some.size() == length) {
            return some;
        }
        all.insert(all.end(), some.begin(), some.end());
    }
    return all.size() == length ? all : std::vector<Instant>{};
}

std::optional<std::uint64_t> lengthOfQueue(const Value* value)
{
    if (value == nullptr || !value->held().exists()) {
        return std::nullopt;
    }
    if (value->held().isNumber()) {
        return static_cast<std::uint64_t>(std::clamp(numberOrZero(value), 0.0, 1e15));
    }
    return elementsOf(value).size() / (valueOfKind(value, ShapeKind::Map) != nullptr ? 2 : 1);
}

/// Combines the load balancers' views of the lane's node: its traffic share, latency and health.
/// Each balancer's share is weighted by the number of requests that it sent recently. Its latency
/// estimate is weighted by that weighted share.
void readOpinions(const BoardContext& context, const QueueBoardData& queues, QueueLane& lane)
{
    double shares = 0;
    double times = 0;
    double timed = 0;
    for (const auto* chooser : queues.balancers) {
        const auto about = [&](std::string_view meaning) {
            return valueForNode(chooser->state, context.path(meaning), lane.node->id,
                                lane.rowIndex);
        };
        const auto sent = std::ranges::count(queues.sends, chooser->id, &trace::Event::node);
        const double share =
            std::clamp(numberOrZero(about("share")), 0.0, 1.0) * (static_cast<double>(sent) + 0.01);
        shares += share;
        lane.share = about("share") != nullptr ? std::optional(shares) : lane.share;
        const auto* time = valueOfKind(about("time"), ShapeKind::Duration);
        if (time != nullptr && time->asDuration() > Duration{}) {
            times += (share + 1e-6) * static_cast<double>(time->asDuration().count());
            timed += share + 1e-6;
        }
        const auto* health = valueOfKind(about("health"), ShapeKind::Enum);
        if (health != nullptr && health->asUInt() > 0 && lane.health.empty()
            && health->asUInt() < health->shape()->enumerators.size()) {
            const auto tone = health->shape()->enumerators[health->asUInt()].tone;
            lane.health = lane.briefHealth = context.vocabulary.displayName(health->name());
            lane.healthColor = tone == describe::Tone::Neutral ? ColorRole::Muted : colorOf(tone);
        }
    }
    if (timed > 0) {
        lane.time = Duration(static_cast<std::int64_t>(std::min(times / timed, 1e18)));
    }
}

/// Puts the node's actual condition, such as crashed or slow, in front of the health that the load
/// balancers report for the node.
void readCondition(const BoardContext& context, QueueLane& lane)
{
    const auto& node = *lane.node;
    const auto& words = context.vocabulary;
    const double slower = numberOrZero(context.field(node, "slower"));
    const auto role = roleOf(context.about, node, words);
    const bool alarms = role.tone == describe::Tone::Bad || role.tone == describe::Tone::Busy;
    auto own = node.life != trace::Life::Up                ? context.roleText(node).text
        : numberOrZero(context.field(node, "failing")) > 0 ? words.translate("failing")
        : slower > 1 ? words.translate(fmt::format("{:g}× slower", slower))
        : alarms     ? role.name
                     : "";
    if (own.empty()) {
        return;
    }
    lane.healthColor = node.life == trace::Life::Crashed ? ColorRole::Bad
        : node.life != trace::Life::Up                   ? ColorRole::Muted
        : alarms                                         ? colorOf(role.tone)
                                                         : ColorRole::Bad;
    lane.health = lane.health.empty() || lane.health == own ? own : own + " · " + lane.health;
    lane.briefHealth = std::move(own);
}

/// Returns a cell source for a queued request. Its content changes when the request arrives or
/// leaves.
CellSource cellOfRequest(const BoardContext& context, const QueueLane& lane, Instant arrived,
                         Duration waited)
{
    auto read = [arrived](const Value& state) {
        const bool has = std::ranges::any_of(state.children(), [&](const Value& field) {
            const auto arrivals = arrivalsIn(field);
            return std::ranges::find(arrivals, arrived) != arrivals.end();
        });
        return std::string(has ? "here" : "");
    };
    return {lane.node->id,
            read,
            {},
            context.vocabulary.translate("here for " + trace::millisecondsText(waited))};
}

} // namespace

void readLastSends(const BoardContext& context, EventId last, QueueBoardData& queues)
{
    std::vector<std::string_view> names;
    for (const auto& field : context.card.fields) {
        if (field.meaning == "request") {
            names.push_back(field.path);
        }
    }
    const auto later = context.state.event.value - std::min(last, context.state.event).value;
    context.visitEventsBackwards(
        names.empty() ? 0 : later + 1000, [&](EventId id, const trace::Event& event) {
            if (id <= last && event.kind == trace::Kind::Send && event.payload
                && std::ranges::find(names, event.payload->name()) != names.end()) {
                queues.sends.push_back(&event);
                queues.sendIds.push_back(id);
            }
            return queues.sends.size() < maxSendsRead;
        });
}

QueueBoardData queuesOf(const BoardContext& context)
{
    QueueBoardData queues;
    if (!context.path("choosers").empty()) {
        queues.balancers = context.members("choosers");
        std::erase_if(queues.balancers,
                      [](const auto* node) { return node->life == trace::Life::Crashed; });
    }
    readLastSends(context, context.state.event, queues);
    double shares = 0;
    for (const auto* node : context.members("rows")) {
        QueueLane lane{node, queues.lanes.size()};
        lane.length = lengthOfQueue(context.field(*node, "queue", Facet::Level));
        if (node->life == trace::Life::Crashed || node->life == trace::Life::NotStarted) {
            lane.length = 0;
        }
        if (lane.length.value_or(0) > 0) {
            lane.arrivals = arrivalsAt(node->state, *lane.length);
            std::ranges::sort(lane.arrivals);
            lane.inService = lengthOfQueue(context.field(*node, "atWork")).value_or(0);
        }
        readOpinions(context, queues, lane);
        readCondition(context, lane);
        shares += lane.share.value_or(0);
        queues.lanes.push_back(std::move(lane));
    }
    for (auto& lane : queues.lanes) {
        lane.share = lane.share && shares > 0 ? std::optional(*lane.share / shares) : lane.share;
    }
    return queues;
}

std::string laneLatencyText(const QueueLane& lane)
{
    return lane.time ? trace::durationText(*lane.time, std::chrono::milliseconds(1)) : "–";
}

void drawQueueTrack(BoardContext& context, const QueueLane& lane, const Rect& track,
                    bool withHealth)
{
    if (!lane.length) {
        context.drawCell(track, {CellStyle::Variant::Unknown}, {}, {});
        return;
    }
    const auto length = *lane.length;
    auto read = [path = std::string(context.path("queue", Facet::Level))](const Value& state) {
        return std::to_string(lengthOfQueue(state.findPath(path)).value_or(0));
    };
    const auto whole =
        context.hitTargetOf({lane.node->id, std::move(read), {}, withThousandsSeparators(length)});
    context.drawing.add(
        RectItem{track, track.height / 2, {ColorRole::Raised}, true, {ColorRole::Line, 1}, true},
        whole);
    double left = track.x + 3;
    const auto write = [&](const std::string& text, ColorRole color) {
        auto item = fitText(context.measure,
                            {{left + 5, track.centre().y + 4}, text, color, 11, Typeface::UiBold},
                            track.x + track.width - left - 24);
        left += context.measure.width(item.text, item.face, item.size) + 8;
        context.drawing.add(std::move(item), whole);
    };
    if (withHealth && !lane.health.empty()) {
        const bool fits =
            context.measure.width(lane.health, Typeface::UiBold, 11) < track.width * 0.6;
        write(fits ? lane.health : lane.briefHealth, lane.healthColor);
    }
    // If the queue is too long for large dots, write its length and fill the track with smaller
    // dots, in two lines if necessary.
    const auto room = [&] { return std::max(0.0, track.x + track.width - 8 - left); };
    double pitch = std::min(track.height - 3, 20.0);
    double step = pitch;
    int lines = 1;
    if (static_cast<double>(length) * pitch > room()) {
        write(withThousandsSeparators(length), ColorRole::Text);
        const double minimum = std::min(9.0, (track.height - 2) / 2);
        step = std::max(room() / static_cast<double>(length), minimum / 2);
        lines = step < minimum ? 2 : 1;
        pitch = std::max(step, minimum);
    }
    const auto fitting = static_cast<std::uint64_t>(room() / step + 0.01);
    const auto timeout = requestTimeoutOf(context.about);
    for (std::uint64_t i = 0; i < std::min(length, fitting); ++i) {
        const bool known = i < lane.arrivals.size();
        // If not all dots fit, sample the queue evenly, so that the dots cover all waiting times.
        const auto arrived =
            known ? lane.arrivals[i * length / std::min(length, fitting)] : Instant{};
        const auto waited =
            std::max(Duration{}, context.options.now + lane.node->clockOffset - arrived);

        const Point centre{track.x + track.width - 3 - pitch / 2 - step * static_cast<double>(i),
                           track.centre().y
                               + (lines == 1       ? 0
                                      : i % 2 == 0 ? -0.5
                                                   : 0.5)
                                   * pitch};
        const bool isOwn = known && lines == 1;
        const auto first = context.drawing.items.size();
        context.drawing.add(
            EllipseItem{centre,
                        pitch * 0.38,
                        pitch * 0.38,
                        {known ? waitColor(waited, timeout) : ColorRole::Faint},
                        true,
                        {ColorRole::Text, pitch / 9},
                        i < lane.inService},
            isOwn ? context.hitTargetOf(cellOfRequest(context, lane, arrived, waited)) : whole);
        if (isOwn && (i == 0 || lane.arrivals[i - 1] != arrived)) {
            context.drawing.assignKeys(
                first, fmt::format("request {} {}", lane.rowIndex, (arrived - Instant{}).count()));
        }
        context.showsAges = context.showsAges || known;
    }
}

} // namespace lightcone::render

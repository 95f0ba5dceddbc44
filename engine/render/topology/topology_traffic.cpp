#include "engine/analysis/rounds/round_messages.h"
#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_pill.h"

#include <algorithm>
#include <cmath>
#include <ranges>

// What the picture says about many messages at once: the links' traffic, and the legend of kinds.
namespace lightcone::render {
namespace {

/// The messages that one direction of a link has delivered recently.
struct LinkTraffic
{
    struct OfType
    {
        std::size_t count = 0;
        EventId newest{}; ///< a Send
    };
    std::size_t count = 0;
    std::map<std::pair<trace::Channel, std::uint16_t>, OfType> types{};
};

std::map<std::pair<NodeId, NodeId>, LinkTraffic> recentTrafficOf(const LinkCanvas& canvas)
{
    constexpr std::uint64_t maxSearchedEvents = 4000;
    const auto& options = canvas.context.options;
    const auto& trace = *canvas.trace;
    const auto last = std::min(canvas.context.state.event.value, trace.size());
    std::map<std::pair<NodeId, NodeId>, LinkTraffic> links;
    for (auto id = last; id > 0 && last - id < maxSearchedEvents; --id) {
        const auto& event = trace[EventId(id)];
        if (event.at + options.trafficSpan < options.now) {
            break;
        }
        if (event.kind != trace::Kind::Deliver || !event.cause) {
            continue;
        }
        const auto& sent = trace[event.cause];
        if (sent.kind != trace::Kind::Send || !sent.payload
            || !stagingOf(options.vocabulary).showsMessage(trace, event.cause)) {
            continue;
        }
        auto& link =
            links[{canvas.representativeOf(sent.node), canvas.representativeOf(sent.peer)}];
        auto& type = link.types[{static_cast<trace::Channel>(sent.detail), sent.payload->tag()}];
        ++link.count;
        ++type.count;
        type.newest = type.newest ? type.newest : event.cause;
    }
    return links;
}

Stroke trafficStrokeOf(const MessageKind& kind)
{
    return {kind.color, 3, Dash::Solid, kind.isReply ? 0.4 : 0.9};
}

/// Draws dashes that move along one direction of a link. The number of dashes grows with the
/// logarithm of the number of messages.
void drawTrafficDashes(LinkCanvas& canvas, const LinkPath& wire, std::pair<NodeId, NodeId> ends,
                       std::size_t messages, const MessageKind& kind)
{
    constexpr double dashLength = 9;
    constexpr double aside = 3; // each direction keeps to its right
    const auto& options = canvas.context.options;
    const int dashes =
        std::min({1 + static_cast<int>(std::log2(static_cast<double>(messages)) / 1.5), 7,
                  1 + static_cast<int>(wire.length() / (2 * dashLength))});
    const double phase = static_cast<double>((options.now - Instant{}).count())
        / static_cast<double>(options.trafficSpan.count()) / 3;
    const auto ahead = wire.direction();
    const auto pointAt = [&](double share) {
        const auto point = wire.at(share);
        return Point{point.x - ahead.y * aside, point.y + ahead.x * aside};
    };
    const auto first = canvas.drawing.items.size();
    const auto link = pairOf(ends.first, ends.second);
    for (int dash = 0; dash < dashes; ++dash) {
        const double share = std::fmod(phase + 1.0 * dash / dashes, 1.0);
        // A dash passes below labels and badges.
        const auto middle = pointAt(share - dashLength / 2 / wire.length());
        if (!canvas.isFree(Rect{middle.x, middle.y}.grown(dashLength / 2))) {
            continue;
        }
        canvas.drawing.add(LineItem{pointAt(share - dashLength / wire.length()), pointAt(share),
                                    trafficStrokeOf(kind)},
                           isClient(link.first)
                               ? HitTarget{}
                               : HitTarget{HitTarget::Kind::Link, {}, link.first, link.second});
    }
    canvas.drawing.assignKeys(first,
                              "traffic " + std::to_string(ends.first.value) + " "
                                  + std::to_string(ends.second.value));
}

} // namespace

bool isReplyMessage(const trace::Trace& trace, EventId send)
{
    const auto& sent = trace[send];
    if (sent.kind != trace::Kind::Send || !sent.payload) {
        return false;
    }
    if (const auto channel = static_cast<trace::Channel>(sent.detail);
        channel != trace::Channel::Message) {
        return channel == trace::Channel::Reply;
    }
    const auto isSibling = [&](std::uint64_t id) {
        if (id == 0 || id > trace.size()) {
            return false;
        }
        const auto& other = trace[EventId(id)];
        return other.kind == trace::Kind::Send && other.cause == sent.cause && other.payload
            && other.payload->name() == sent.payload->name();
    };
    return analysis::rounds::requestOfReply(trace, send) && !isSibling(send.value - 1)
        && !isSibling(send.value + 1)
        && !std::ranges::contains(trace.about().card.pictures.rounds, sent.payload->name(),
                                  &node::RoundCard::request);
}

std::set<NodePair> linksWithTraffic(const LinkCanvas& canvas)
{
    std::set<NodePair> links;
    if (canvas.trace != nullptr && canvas.context.options.trafficSpan > Duration{}) {
        for (const auto& [ends, link] : recentTrafficOf(canvas)) {
            links.insert(pairOf(ends.first, ends.second));
        }
    }
    return links;
}

void drawTraffic(LinkCanvas& canvas, MessageKinds& kinds)
{
    const auto& options = canvas.context.options;
    if (canvas.trace == nullptr || options.trafficSpan <= Duration{}) {
        return;
    }
    const auto& trace = *canvas.trace;
    for (const auto& [ends, link] : recentTrafficOf(canvas)) {
        const auto wire = canvas.pathBetween(ends.first, ends.second);
        if (!wire) {
            continue;
        }
        const auto& [type, commonest] = *std::ranges::max_element(
            link.types, {}, [](const auto& each) { return each.second.count; });
        const auto send = commonest.newest;
        const auto& payload = *trace[send].payload;
        // The colour depends only on the type, so that it does not flicker with single messages.
        const MessageKind kind{roundColorOf(trace, send)
                                   .value_or(type.first == trace::Channel::Message
                                                 ? colorOfMessageType(trace.about(), payload.name())
                                                 : ColorRole::Muted),
                               isReplyMessage(trace, send)};
        drawTrafficDashes(canvas, *wire, ends, link.count, kind);
        kinds.try_emplace(kindNameOf(payload, type.first, options.vocabulary), kind);
    }
}

namespace {

/// Draws the legend with at most that many rows. Returns false if no corner has room.
bool drawKindRows(LinkCanvas& canvas, const MessageKinds& kinds, std::size_t maxRows)
{
    constexpr double left = 18;
    const auto& options = canvas.context.options;
    auto rows = std::vector<std::pair<std::string, MessageKind>>(kinds.begin(), kinds.end());
    std::ranges::stable_sort(rows, {}, [](const auto& row) { return row.second.isReply; });
    const bool isCut = rows.size() > maxRows;
    if (isCut) {
        rows[maxRows - 1].first =
            fillPlaceholders(options.vocabulary.more, {std::to_string(rows.size() - maxRows + 1)});
        rows.resize(maxRows);
    }
    std::vector<TextItem> texts;
    double width = 0;
    for (const auto& row : rows) {
        texts.push_back(
            fitText(canvas.context.measure, {{}, row.first, ColorRole::Muted, 11}, 102));
        width = std::max(width, textBounds(canvas.context.measure, texts.back()).width + 14);
    }
    const double height = kindRowHeight * static_cast<double>(rows.size());
    const double bottom = options.height - 14 - height;
    const double top = options.toolbarHeight + 14;
    const double right = options.width - left - width;
    for (const auto corner : {Point{left, bottom}, {left, top}, {right, top}, {right, bottom}}) {
        if (!canvas.tryReserve({corner.x, corner.y, width, height})) {
            continue;
        }
        for (std::size_t i = 0; i < rows.size(); ++i) {
            const double middle = corner.y + kindRowHeight * (static_cast<double>(i) + 0.5);
            const auto& kind = rows[i].second;
            const bool hasSample = !isCut || i + 1 < rows.size();
            if (hasSample && options.trafficSpan > Duration{}) {
                canvas.drawing.add(
                    LineItem{{corner.x, middle}, {corner.x + 9, middle}, trafficStrokeOf(kind)});
            } else if (hasSample) {
                canvas.drawing.add(
                    messageDot({corner.x + 5, middle}, 4.5, kind.color, kind.isReply));
            }
            texts[i].at = {corner.x + 14, middle + 3.9};
            canvas.drawing.add(std::move(texts[i]));
        }
        return true;
    }
    return false;
}

} // namespace

void drawMessageKinds(LinkCanvas& canvas, const MessageKinds& kinds)
{
    if (!drawKindRows(canvas, kinds, 2 * maxKindRows)) {
        drawKindRows(canvas, kinds, maxKindRows);
    }
}

} // namespace lightcone::render

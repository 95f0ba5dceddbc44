#include "engine/render/topology/topology_clients.h"

#include "engine/render/drawing/label.h"
#include "engine/render/topology/topology_load.h"

#include <algorithm>

namespace lightcone::render {

namespace {

/// How many events are searched for operations: about a minute of an idle cluster.
constexpr std::uint64_t maxSearchedForClients = 20'000;

/// Returns a label for the client's response, or for the node that the client is waiting for.
MessageLabel responseLabelOf(const ClientOperation& exchange, const trace::Trace& trace,
                             const Vocabulary& vocabulary)
{
    if (!exchange.reply) {
        const auto& staging = stagingOf(vocabulary);
        const auto renamed = staging.nodeNames.find(exchange.asked);
        const auto name = renamed != staging.nodeNames.end() ? renamed->second
                                                             : trace.about().nameOf(exchange.asked);
        const bool named = exchange.asked && staging.shows(exchange.asked);
        return {named ? fillPlaceholders(vocabulary.waitsFor, {name}) : "", ColorRole::Muted};
    }
    if (isUnlabelledTimeout(trace, exchange.reply)) {
        return {vocabulary.translate("timed out"), ColorRole::Bad};
    }
    auto label = labelOf(trace, exchange.reply, vocabulary);
    // A response is not green by default, because it may be bad news such as "aborted". Only the
    // protocol's card can mark it as good.
    const bool plain = label.voice == node::Voice::Plain && label.color != ColorRole::Bad;
    label.color = plain ? colorNamedBy(label.text).value_or(ColorRole::Text) : label.color;
    return label;
}

/// Draws a client's name in a small box, and as many of its texts below as the caption has lines.
void drawCompactClient(Drawing& drawing, const CardContext& context, const TopologyLayout& layout,
                       const HitTarget& target, const std::string& name,
                       std::vector<MessageLabel> lines)
{
    const auto& rect = *layout.find(target.node);
    drawing.add(
        RectItem{
            rect, 8, {ColorRole::Panel}, true, {ColorRole::Muted, 1.1, Dash::Solid, 0.8}, true},
        target);
    drawing.add(fitText(context.measure,
                        {{rect.centre().x, rect.centre().y + 4.2},
                         name,
                         ColorRole::Text,
                         12,
                         Typeface::UiBold,
                         Align::Centre},
                        rect.width - 8),
                target);
    const auto& caption = layout.captions.at(target.node).rect;
    const auto count = static_cast<std::size_t>(caption.height / nodeLineHeight);
    std::erase_if(lines, [](const MessageLabel& line) { return line.text.empty(); });
    double base = caption.y + 11;
    for (const auto& line : std::span(lines).last(std::min(lines.size(), count))) {
        auto text =
            fitText(context.measure, {{caption.x, base}, line.text, line.color, 11}, caption.width);
        // The clients' links pass below the text.
        drawing.add(RectItem{textBounds(context.measure, text).grown(1), 0, {ColorRole::Panel}});
        drawing.add(std::move(text), target);
        base += nodeLineHeight;
    }
}

void drawClientCard(Drawing& drawing, const CardContext& context, const TopologyLayout& layout,
                    const HitTarget& target, const std::string& name, const MessageLabel& asked,
                    const MessageLabel& reported)
{
    if (layout.hasCompactClients) {
        return drawCompactClient(drawing, context, layout, target, name, {asked, reported});
    }
    const auto& rect = *layout.find(target.node);
    const double left = rect.x + 9;
    const double right = rect.x + rect.width - 7;
    const auto write = [&](TextItem item) {
        item = fitText(context.measure, item, right - item.at.x);
        if (!item.text.empty()) {
            drawing.add(item, target);
        }
        return item.at.x + textBounds(context.measure, item).width;
    };
    drawing.add(
        RectItem{
            rect, 12, {ColorRole::Panel}, true, {ColorRole::Faint, 1.1, Dash::Solid, 0.7}, true},
        target);
    const double end = write({{left, rect.y + 17}, name, ColorRole::Text, 12, Typeface::UiBold});
    write({{end + 6, rect.y + 17}, asked.text, asked.color, 11});
    write({{left, rect.y + 32}, reported.text, reported.color, 11});
}

/// Returns a text that names the members on the client's side, or a shorter text if that does not
/// fit into the width `room`.
std::string sideTextOf(const CardContext& context, NodeId client, const SideByNode& sides,
                       double room)
{
    const auto side = sides.at(client);
    std::string names;
    for (const auto& [node, other] : sides) {
        if (other == side && !isClient(node)) {
            names += (names.empty() ? "" : " ") + context.about.nameOf(node);
        }
    }
    const auto& words = context.options.vocabulary;
    auto text = fillPlaceholders(words.translate("reaches only {}"), {names});
    return context.measure.width(text, Typeface::Ui, 9.5) > room
        ? words.translate("reaches one side")
        : text;
}

void drawClientsSide(Drawing& drawing, const CardContext& context, const Rect& card,
                     const HitTarget& target, const SideByNode& sides)
{
    const auto side = sides.at(target.node);
    TextItem text{{card.centre().x, card.y + card.height + 8},
                  sideTextOf(context, target.node, sides, card.width - 12),
                  ColorRole::Bad,
                  9.5,
                  Typeface::Ui,
                  Align::Centre};
    if (side > 0) {
        drawing.add(RectItem{card, 12, tintOfSide(side)}, target);
    }
    const double width = textBounds(context.measure, text).width + 12;
    const Rect plate{text.at.x - width / 2, card.y + card.height - 3, width, 15};
    drawing.add(RectItem{plate, 7.5, {ColorRole::Panel}, true, {ColorRole::Bad, 1}, true}, target);
    drawing.add(std::move(text), target);
}

void drawClientTags(Drawing& drawing, const CardContext& context, const TopologyLayout& layout)
{
    std::map<NodeId, std::uint64_t> counts;
    for (const auto& [client, first] : layout.clientTags) {
        ++counts[first];
    }
    for (const auto& [first, count] : counts) {
        const auto& rect = layout.clients.at(first);
        const auto target = count > 1 ? HitTarget{HitTarget::Kind::Bundle, {}, first, {}, count}
                                      : HitTarget{HitTarget::Kind::Node, {}, first};
        const auto name = count > 1
            ? fillPlaceholders(context.options.vocabulary.clients, {withThousandsSeparators(count)})
            : context.about.nameOf(first);
        drawing.add(
            RectItem{rect, rect.height / 2, {ColorRole::Panel}, true, {ColorRole::Faint, 1}, true},
            target);
        drawing.add(fitText(context.measure,
                            {{rect.centre().x, rect.y + 11},
                             name,
                             ColorRole::Text,
                             10.5,
                             Typeface::Ui,
                             Align::Centre},
                            rect.width - 4),
                    target);
    }
}

} // namespace

ClientOperations clientOperationsAt(const trace::Trace* trace, EventId at,
                                    const TopologyLayout& layout)
{
    using trace::Kind;
    ClientOperations found;
    const auto last = trace != nullptr ? std::min(at.value, trace->size()) : 0;
    auto missing = layout.sharedClientCount > 0 ? std::size_t{1} : layout.clients.size();
    for (auto id = last; id > 0 && last - id < maxSearchedForClients && missing > 0; --id) {
        const auto& event = (*trace)[EventId(id)];
        if (!isClient(event.node) || !layout.clients.contains(event.node)
            || (event.kind != Kind::Request && event.kind != Kind::Reply
                && event.kind != Kind::Send)) {
            continue;
        }
        const auto card = layout.sharedClientCount > 0 ? layout.clients.begin()->first : event.node;
        auto& exchange = found.try_emplace(card, ClientOperation{event.node}).first->second;
        if (exchange.client != event.node || exchange.request) {
            continue;
        }
        if (event.kind == Kind::Reply) {
            if (!exchange.reply) {
                exchange.reply = EventId(id);
                exchange.answered = event.payload ? event.peer : NodeId{};
            }
            continue;
        }
        exchange.asked = exchange.asked ? exchange.asked : event.peer;
        if (event.kind == Kind::Request) {
            exchange.request = EventId(id);
            --missing;
        }
    }
    // Drop the clients that sent messages but never a request, such as a client that only
    // initialises the nodes. This is only certain if the whole trace was searched.
    if (last <= maxSearchedForClients) {
        std::erase_if(found,
                      [](const auto& each) { return !each.second.request && !each.second.reply; });
    }
    return found;
}

void drawClients(Drawing& drawing, const CardContext& context, const TopologyLayout& layout,
                 const trace::Trace* trace, const ClientOperations& exchanges,
                 const SideByNode& sides)
{
    if (!layout.clientTags.empty()) {
        drawClientTags(drawing, context, layout);
        return;
    }
    const auto& words = context.options.vocabulary;
    // At real-time speed, the texts of a busy client would only flicker.
    const auto isBusy = [&](NodeId client) {
        const auto found = exchanges.find(client);
        return found != exchanges.end() && found->second.request
            && (*trace)[found->second.request].at + context.options.trafficSpan / 2
            > context.state.now;
    };
    for (const auto& [client, rect] : layout.clients) {
        MessageLabel asked;
        const auto& staging = stagingOf(words);
        const bool isExplained = staging.nodeNames.contains(client) || layout.hasCompactClients;
        MessageLabel reported{isExplained ? "" : words.translate("client"), ColorRole::Faint};
        if ((context.options.trafficSpan > Duration{} && isBusy(client))
            || (layout.sharedClientCount > 0
                && RequestStatusFinder(context.about, trace, context.state.event, context.state.now)
                       .isUnderLoad())) {
            reported = {words.translate("sending requests"), ColorRole::Muted};
        } else if (const auto found = exchanges.find(client); found != exchanges.end()
                   && (!found->second.request
                       || staging.showsMessage(*trace, found->second.request))) {
            const auto& exchange = found->second;
            asked = exchange.request ? labelOf(*trace, exchange.request, words) : MessageLabel{};
            asked.color = colorNamedBy(asked.text).value_or(ColorRole::Text);
            reported = responseLabelOf(exchange, *trace, words);
        } else if (layout.sharedClientCount > 0) {
            reported = {};
        }
        if (layout.sharedClientCount > 0) {
            const HitTarget crowd{
                HitTarget::Kind::Bundle, {}, client, {}, layout.sharedClientCount};
            drawClientCard(drawing, context, layout, crowd,
                           fillPlaceholders(words.clients,
                                            {withThousandsSeparators(layout.sharedClientCount)}),
                           asked, reported);
            return;
        }
        const HitTarget target{HitTarget::Kind::Node, {}, client};
        if (sides.contains(client) && layout.hasCompactClients) {
            asked = {sideTextOf(context, client, sides, layout.captions.at(client).rect.width),
                     ColorRole::Bad};
        }
        drawCardHalo(drawing, context, layout, target);
        drawClientCard(drawing, context, layout, target, context.about.nameOf(client), asked,
                       reported);
        if (sides.contains(client) && !layout.hasCompactClients) {
            drawClientsSide(drawing, context, rect, target, sides);
        }
    }
}

} // namespace lightcone::render

#include "engine/render/drawing/utilisation.h"
#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_card.h"

#include <set>

namespace lightcone::render {
namespace {

/// Adds a badge above or below the node's card. A bar at the badge's bottom edge shows `share`.
void addLimitBadge(Drawing& badges, LinkCanvas& wiring, NodeId node, std::string text,
                   ColorRole color, double share)
{
    constexpr double type = 10;
    constexpr double height = 15;
    const auto* card = wiring.layout.find(wiring.representativeOf(node));
    if (card == nullptr) {
        return;
    }
    if (wiring.layout.folded.contains(node)) {
        text =
            fillPlaceholders(wiring.context.options.vocabulary.translate("one node: {}"), {text});
    }
    const double width = wiring.context.measure.width(text, Typeface::UiBold, type) + 12;
    const double x = card->x + card->width / 2;
    auto rect = wiring.reserveNear({x, card->y - height + 2}, width, height, 10);
    rect = rect ? rect
                : wiring.reserveNear({x, card->y + card->height + height - 2}, width, height, 60);
    if (!rect) {
        return;
    }
    const HitTarget target{HitTarget::Kind::Node, {}, node};
    badges.add(RectItem{*rect, 4, {ColorRole::Panel}, true, {color, 1}, true}, target);
    badges.add(RectItem{{rect->x + 2, rect->y + height - 2, (width - 4) * share, 2}, 0, {color}},
               target);
    badges.add(
        TextItem{{rect->x + 6, rect->y + 11}, std::move(text), color, type, Typeface::UiBold},
        target);
}

} // namespace

Drawing drawUtilisation(LinkCanvas& wiring)
{
    Drawing badges;
    const auto& context = wiring.context;
    const auto& words = context.options.vocabulary;
    if (wiring.trace == nullptr || !stagingOf(words).shows("faults")) {
        return badges;
    }
    auto slowed = slowedNodesAt(*wiring.trace, context.state.event);
    std::set<NodeId> labelled; // each card shows only its busiest resource
    for (const auto& busy : trace::utilisationAt(*wiring.trace, context.state.event)) {
        const auto* state = context.state.node(busy.node);
        if (state != nullptr && state->life != trace::Life::Up) {
            continue;
        }
        const double share = busy.percent / 100.0;
        const auto wire = busy.peer ? wiring.pathBetween(busy.node, busy.peer) : std::nullopt;
        for (std::size_t i = 1; wire && i < wire->points.size(); ++i) {
            wiring.drawing.add(LineItem{wire->points[i - 1],
                                        wire->points[i],
                                        {ColorRole::Cursor, 7 * share, Dash::Solid, 0.35}});
        }
        if (!isClient(busy.node) && labelled.insert(wiring.representativeOf(busy.node)).second) {
            const bool isSlowed =
                busy.resource == trace::Resource::Cpu && slowed.erase(busy.node) > 0;
            addLimitBadge(badges, wiring, busy.node, utilisationText(context.about, busy, words),
                          isSlowed ? ColorRole::Bad : ColorRole::Cursor, share);
        }
    }
    for (const auto node : slowed) {
        addLimitBadge(badges, wiring, node, words.translate("slow CPU"), ColorRole::Bad, 0);
    }
    return badges;
}

} // namespace lightcone::render

#include "engine/picture/topology/topology.h"

#include "engine/picture/topology/key_space.h"
#include "engine/picture/topology/topology_wires.h"
#include "engine/trace/shares.h"

#include <algorithm>
#include <string>

namespace lightcone::picture {

namespace {

void drawHeader(Drawing& drawing, const CardContext& context)
{
    const auto& options = context.options;
    const double room = options.width - 32;
    if (!options.title.empty()) {
        drawing.add(TextItem{{16, 26},
                             fitted(context.measure, options.title, Typeface::UiBold, 12.5, room),
                             Ink::Text,
                             12.5,
                             Typeface::UiBold});
    }
    if (!options.subtitle.empty()) {
        drawing.add(TextItem{{16, 44},
                             fitted(context.measure, options.subtitle, Typeface::Ui, 11.5, room),
                             Ink::Muted,
                             11.5,
                             Typeface::Ui});
    }
}

/// A single card for all clients.
void drawCrowd(Drawing& drawing, const CardContext& context, const TopologyLayout& layout)
{
    const auto& rect = layout.crowd;
    const Subject subject{
        Subject::Kind::Bundle, {}, layout.clients.begin()->first, {}, layout.crowdCount};
    drawing.add(RectItem{rect, 6, {Ink::Panel}, true, {Ink::Line, 1.2}, true}, subject);
    drawing.add(TextItem{{rect.centre().x, rect.centre().y + 4},
                         fill(context.options.words.clients, {grouped(layout.crowdCount)}),
                         Ink::Muted,
                         11.5,
                         Typeface::Ui,
                         Align::Centre},
                subject);
}

} // namespace

Drawing topology(const trace::About& about, const trace::ClusterState& state,
                 const trace::Trace* trace, const TopologyOptions& options,
                 const TextMeasure& measure)
{
    // Everything is drawn with type at its normal size, and enlarged at the end.
    const auto placed = placeInUnits(about, state, options);
    const auto& layout = placed.layout;
    Drawing drawing;
    const CardContext context{about,
                              state,
                              placed.options,
                              measure,
                              trace::sharesOf(state),
                              Light(options.lit, state, trace, about.names())};
    const auto keys = keySpaceOf(state);
    const bool hidesKeys = keys && std::ranges::any_of(state.nodes, [&](const auto& node) {
                               return context.covers(node.state, describe::Facet::KeySpace);
                           });
    if (hidesKeys) {
        if (layout.keySpace.width > 0) {
            drawCover(drawing, layout.keySpace, 16, {});
        }
    } else if (keys) {
        drawKeySpace(drawing, context, *keys, layout.keySpace);
    }
    Wiring wiring(drawing, context, layout, trace);
    drawLinks(wiring);
    drawLost(wiring);
    for (const auto& [node, rect] : layout.nodes) {
        const auto* known = state.node(node);
        trace::NodeState unknown;
        unknown.id = node;
        drawCard(drawing, context, known != nullptr ? *known : unknown, rect, layout.size);
    }
    if (keys && !hidesKeys) {
        markOwners(drawing, context, *keys, layout);
    }
    if (layout.crowdCount > 0) {
        drawCrowd(drawing, context, layout);
    } else {
        for (const auto& [client, rect] : layout.clients) {
            drawClient(drawing, context, client, rect);
        }
    }
    drawFlights(wiring);
    drawHeader(drawing, context);
    drawing.enlarge(placed.factor, placed.offset);
    drawing.width = options.width;
    drawing.height = options.height;
    return drawing;
}

} // namespace lightcone::picture

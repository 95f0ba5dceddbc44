#include "engine/render/topology/topology.h"

#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_fold.h"

#include <algorithm>
#include <string>

namespace lightcone::render {

namespace {

void drawHeader(Drawing& drawing, const CardContext& context)
{
    const auto& options = context.options;
    const double room = options.width - 36;
    if (!options.title.empty()) {
        drawing.add(
            TextItem{{18, 29},
                     elideText(context.measure, options.title, Typeface::UiBold, 12.5, room),
                     ColorRole::Text,
                     12.5,
                     Typeface::UiBold});
    }
    if (!options.subtitle.empty()) {
        drawing.add(TextItem{{18, 46},
                             elideText(context.measure, options.subtitle, Typeface::Ui, 11.5, room),
                             ColorRole::Muted,
                             11.5,
                             Typeface::Ui});
    }
}

/// Draws a lesson's marks. Each mark is a ring around a node's card, with a tag on the top border.
void drawMarks(LinkCanvas& wiring)
{
    const auto& context = wiring.context;
    std::map<NodeId, Gauge> marks;
    for (const auto& gauge : context.options.gauges) {
        if (gauge.kind == GaugeKind::Mark && wiring.layout.find(gauge.node) != nullptr) {
            const auto [mark, isFirst] = marks.try_emplace(gauge.node, gauge);
            mark->second.text += isFirst ? "" : " · " + gauge.text;
        }
    }
    for (const auto& [node, mark] : marks) {
        const auto& card = *wiring.layout.find(node);
        const HitTarget target{HitTarget::Kind::Node, {}, node};
        // A crashed node gets no ring, so that its dashed border and its crash icon stay visible.
        const auto* known = context.state.node(node);
        const bool isCrashed = known != nullptr && known->life == trace::Life::Crashed;
        if (!isCrashed) {
            wiring.drawing.add(
                RectItem{card, isClient(node) ? 12.0 : 8.0, {}, false, {mark.color, 2.4}, true},
                target);
        }
        if (mark.text.empty()) {
            continue;
        }
        auto text =
            fitText(context.measure,
                    {{}, mark.text, ColorRole::Panel, 10.5, Typeface::UiBold, Align::Centre},
                    card.width + 24, 8);
        const double width = textBounds(context.measure, text).width + 14;
        const double x = std::max(card.centre().x - width / 2, isCrashed ? card.x + 8 : 6.0);
        const Rect tag{std::max(6.0, std::min(x, context.options.width - width - 6)), card.y - 11,
                       width, 15};
        text.at = {tag.centre().x, tag.centre().y + 0.35 * text.size};
        wiring.drawing.add(RectItem{tag, 7.5, {mark.color}}, target);
        wiring.drawing.add(std::move(text), target);
        wiring.occupied.push_back(tag);
    }
}

/// Draws a frame around each region's cards, unless the frame would overlap other cards. Returns
/// the regions' names as a separate drawing, because they must be painted over the links.
Drawing drawRegions(LinkCanvas& wiring, std::vector<Rect>& frames)
{
    const auto& context = wiring.context;
    Drawing names;
    for (std::size_t i = 0; i < context.about.regions.size(); ++i) {
        const auto& region = context.about.regions[i];
        const auto isOwn = [&](NodeId node) { return std::ranges::contains(region.nodes, node); };
        Point low{context.options.width, context.options.height};
        Point high{};
        for (const auto& [node, card] : wiring.layout.nodes) {
            if (isOwn(node)) {
                low = {std::min(low.x, card.x - 5), std::min(low.y, card.y - regionHeading)};
                high = {std::max(high.x, card.x + card.width + 5),
                        std::max(high.y, card.y + card.height + 5)};
            }
        }
        const Rect frame{low.x, low.y, high.x - low.x, high.y - low.y};
        if (frame.width <= 0 || std::ranges::any_of(wiring.layout.nodes, [&](const auto& each) {
                return !isOwn(each.first) && frame.overlaps(each.second);
            })) {
            continue;
        }
        frames.push_back(frame);
        const HitTarget target{HitTarget::Kind::Region, {}, {}, {}, i};
        const bool isHovered = context.options.hovered == target;
        wiring.drawing.add(RectItem{frame,
                                    10,
                                    {ColorRole::Calm, 0.05},
                                    true,
                                    {isHovered ? ColorRole::Calm : ColorRole::Line, 1},
                                    true});
        auto name = fitText(context.measure,
                            {{frame.x + frame.width - 9, frame.y + 14},
                             region.name + " ▾",
                             ColorRole::Calm,
                             11,
                             Typeface::UiBold,
                             Align::Right},
                            frame.width - 14);
        const auto plate = textBounds(context.measure, name).grown(3);
        wiring.occupied.push_back(plate);
        names.add(RectItem{plate, 4, {isHovered ? ColorRole::Selected : ColorRole::Panel}}, target);
        names.add(std::move(name), target);
    }
    return names;
}

/// Returns the panel behind the nodes. Filling such a large rounded rectangle would take longer
/// than painting everything else, so the fill is a plain rectangle and a wide stroke rounds its
/// corners.
Drawing nodesPanel(double width, double height)
{
    Drawing panel{width, height, {}};
    const auto rect = Rect{0, 0, width, height}.grown(-8.5);
    panel.add(RectItem{rect.grown(-4), 0, {ColorRole::Panel}});
    panel.add(RectItem{rect.grown(-2.5), 7.5, {}, false, {ColorRole::Panel, 5}, true});
    panel.add(RectItem{rect, 10, {}, false, {ColorRole::Line, 1}, true});
    return panel;
}

} // namespace

Drawing drawTopology(const trace::RunInfo& all, const trace::ClusterState& stateOfAll,
                     const trace::Trace* trace, const TopologyOptions& options,
                     const TextMeasure& measure)
{
    const ShownCluster shown(all, stateOfAll, options, trace);
    const auto& about = shown.about();
    const auto& state = shown.state();
    // Draw everything with normal font sizes, and scale the drawing at the end.
    auto placed = layOutInUnits(about, state, options);
    placed.layout.folded = shown.folded();
    const auto& layout = placed.layout;
    if (options.replay) {
        placed.options.highlight = {}; // a highlight would dim the replayed messages
    }
    Drawing drawing;
    const CardContext context{about,
                              state,
                              placed.options,
                              measure,
                              HighlightSet(placed.options.highlight, state, trace, all.names()),
                              trace};
    const auto exchanges = clientOperationsAt(trace, state.event, layout);
    LinkCanvas wiring(drawing, context, layout, trace);
    std::vector<Rect> regions;
    auto regionNames = drawRegions(wiring, regions);
    auto groupTags = drawGroups(wiring);
    auto badges = drawUtilisation(wiring);
    drawLinks(wiring, exchanges);
    drawPartitionWall(wiring, regions);
    drawing.addDrawing(std::move(regionNames), {});
    drawLostMessages(wiring);
    for (const auto& [node, rect] : layout.nodes) {
        const auto* known = state.node(node);
        const trace::NodeState unknown{node};
        drawCard(drawing, context, known != nullptr ? *known : unknown, rect, layout.size,
                 layout.folded.contains(node));
    }
    drawClients(drawing, context, layout, trace, exchanges, wiring.sides);
    drawMarks(wiring);
    drawing.addDrawing(std::move(groupTags), {});
    drawMessagesInFlight(wiring);
    drawing.addDrawing(std::move(badges), {});
    drawHeader(drawing, context);
    drawing.enlarge(placed.factor, placed.offset);
    auto whole = nodesPanel(options.width, options.height);
    whole.addDrawing(std::move(drawing), {});
    return whole;
}

} // namespace lightcone::render

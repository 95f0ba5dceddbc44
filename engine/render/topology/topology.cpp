#include "engine/render/topology/topology.h"

#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_fold.h"

#include <algorithm>
#include <list>
#include <string>
#include <utility>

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

/// Draws the hint at the top, where it covers nothing.
void drawHint(LinkCanvas& canvas)
{
    const auto& options = canvas.context.options;
    auto text =
        fitText(canvas.context.measure, {{}, options.hint, ColorRole::Calm, 11.5, Typeface::UiBold},
                options.width - 48);
    const double width = textBounds(canvas.context.measure, text).width + 12;
    const auto plate = text.text.empty()
        ? std::nullopt
        : canvas.reserveNear({16 + width / 2, options.toolbarHeight + 20}, width, 20,
                             options.height);
    if (plate) {
        text.at = {plate->x + 6, plate->y + 14};
        canvas.drawing.add(RectItem{*plate, 5, {ColorRole::Selected}});
        canvas.drawing.add(std::move(text));
    }
}

/// Lets the labels of messages use the parts of the captions that have no text now.
void releaseEmptyCaptions(LinkCanvas& canvas)
{
    for (const auto& [node, caption] : canvas.layout.captions) {
        if (gaugeSpaceOf(canvas.context.options, canvas.layout.size) == 0) {
            std::erase(canvas.occupied, caption.rect);
        }
    }
    for (const auto& item : canvas.drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && item.hitTarget.kind != HitTarget::Kind::Link
            && canvas.layout.captions.contains(item.hitTarget.node)) {
            canvas.occupied.push_back(textBounds(canvas.context.measure, *text).grown(2));
        }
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

/// All that both layers need. Coordinates are in units, in which fonts have their normal size.
struct TopologyPicture::Parts
{
    Parts(const trace::RunInfo& all, const trace::ClusterState& state, const trace::Trace* trace,
          const TopologyOptions& options, const TextMeasure& measure)
        : shown(all, state, options, trace)
        , placed(layOutInUnits(shown, options))
        , context{shown.about(), shown.state(), placed.options, measure,
                  // A highlight would dim the replayed messages.
                  HighlightSet(options.replay ? Highlight{} : options.highlight, shown.state(),
                               trace, all.names()),
                  trace}
        , canvas(drawing, context, placed.layout, trace)
    {
        if (options.replay) {
            placed.options.highlight = {};
        }
        for (const auto& [id, rect] : placed.layout.nodes) {
            const auto* known = shown.state().node(id);
            const auto& node = known != nullptr ? *known : unknownNodes.emplace_back(id);
            members.push_back({node, textsOfNode(context, node)});
        }
    }

    /// Returns what the canvas has drawn so far, in pixels, and empties the canvas.
    Drawing takeDrawing()
    {
        drawing.enlarge(placed.factor, placed.offset);
        return std::exchange(drawing, {});
    }

    ShownCluster shown;
    UnitLayout placed;
    CardContext context;
    Drawing drawing{};
    LinkCanvas canvas;
    std::list<trace::NodeState> unknownNodes{};
    std::vector<ShownMember> members{};
};

TopologyPicture::TopologyPicture(const trace::RunInfo& about, const trace::ClusterState& state,
                                 const trace::Trace* trace, const TopologyOptions& options,
                                 const TextMeasure& measure)
    : m_parts(std::make_unique<Parts>(about, state, trace, options, measure))
    , m_background(nodesPanel(options.width, options.height))
{
    auto& canvas = m_parts->canvas;
    auto& drawing = canvas.drawing;
    const auto exchanges = clientOperationsAt(trace, state.event, canvas.layout);
    std::vector<Rect> regions;
    auto regionNames = drawRegions(canvas, regions);
    reserveTimerNumbers(canvas);
    auto badges = drawBadges(canvas, m_parts->members);
    auto groupTags = drawGroups(canvas);
    drawLinks(canvas, exchanges);
    drawPartitionWall(canvas, regions);
    drawing.addDrawing(std::move(regionNames), {});
    for (const auto& member : m_parts->members) {
        drawMember(canvas, member);
    }
    drawClients(drawing, canvas.context, canvas.layout, trace, exchanges, canvas.sides);
    drawing.addDrawing(std::move(badges), {});
    drawing.addDrawing(std::move(groupTags), {});
    drawHeader(drawing, canvas.context);
    drawHint(canvas);
    releaseEmptyCaptions(canvas);
    m_background.addDrawing(m_parts->takeDrawing(), {});
}

TopologyPicture::~TopologyPicture() = default;

Drawing TopologyPicture::foregroundAt(Instant now, Instant messagesAt)
{
    auto& canvas = m_parts->canvas;
    auto& options = m_parts->placed.options;
    options.now = now;
    if (options.replay) {
        options.replay->now = messagesAt;
    }
    const auto reserved = canvas.occupied.size();
    drawTimers(canvas, m_parts->members);
    drawLostMessages(canvas);
    MessageKinds kinds;
    drawTraffic(canvas, kinds);
    kinds.merge(drawMessagesInFlight(canvas));
    if (!options.labelsMessages) {
        drawMessageKinds(canvas, kinds);
    }
    canvas.occupied.resize(reserved);
    auto foreground = m_parts->takeDrawing();
    foreground.width = m_background.width;
    foreground.height = m_background.height;
    return foreground;
}

TopologyLayout TopologyPicture::layout() const
{
    return m_parts->placed.inPixels();
}

Drawing drawTopology(const trace::RunInfo& about, const trace::ClusterState& state,
                     const trace::Trace* trace, const TopologyOptions& options,
                     const TextMeasure& measure)
{
    TopologyPicture picture(about, state, trace, options, measure);
    auto drawing = picture.background();
    drawing.addDrawing(picture.foregroundAt(options.now, options.momentOfMessages(state).now), {});
    return drawing;
}

} // namespace lightcone::render

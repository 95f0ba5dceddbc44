#include "engine/render/causes/perspective.h"
#include "engine/render/drawing/utilisation.h"
#include "engine/render/topology/topology_canvas.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <set>

// The tags, buttons and badges around the nodes. Each reserves its place, so none covers a text.
namespace lightcone::render {
namespace {

constexpr double badgeHeight = 15;
constexpr double badgeFontSize = 10;

/// "+100 ms", or "×1.1" for a clock that only drifts.
std::string clockFaultOf(const trace::NodeState& node)
{
    if (node.clockOffset != Duration{}) {
        const bool ahead = node.clockOffset > Duration{};
        return (ahead ? "+" : "−") + toText(ahead ? node.clockOffset : -node.clockOffset);
    }
    auto rate = std::to_string(node.clockRate).substr(0, 5);
    while (rate.contains('.') && (rate.back() == '0' || rate.back() == '.')) {
        rate.pop_back();
    }
    return "×" + rate;
}

class BadgePainter
{
public:
    BadgePainter(LinkCanvas& canvas, std::span<const ShownMember> members)
        : m_canvas(canvas)
        , m_context(canvas.context)
        , m_words(canvas.context.options.vocabulary)
        , m_members(members)
        , m_linkModels(linkModelsByNode(canvas.context))
    {
    }

    /// Draws the badges whose places matter most first.
    Drawing draw()
    {
        drawMarks();
        for (const auto& member : m_members) {
            drawButton(member);
        }
        drawStateAges();
        for (const auto& member : m_members) {
            drawRoleOfSmallNode(member);
            drawFaults(member);
        }
        if (m_canvas.trace != nullptr && stagingOf(m_words).shows("faults")) {
            drawUtilisation();
        }
        return std::move(m_badges);
    }

private:
    /// Draws a lesson's marks. Each mark is a border around a node, with a tag on that border.
    void drawMarks()
    {
        const auto& layout = m_canvas.layout;
        std::map<NodeId, Gauge> marks;
        for (const auto& gauge : m_context.options.gauges) {
            if (gauge.kind == GaugeKind::Mark && layout.find(gauge.node) != nullptr) {
                const auto [mark, isFirst] = marks.try_emplace(gauge.node, gauge);
                mark->second.text += isFirst ? "" : " · " + gauge.text;
            }
        }
        for (const auto& [node, mark] : marks) {
            const auto& card = *layout.find(node);
            const HitTarget target{HitTarget::Kind::Node, {}, node};
            // A crashed node keeps its dashed border, and its crash icon stays visible.
            const auto* known = m_context.state.node(node);
            const bool isCrashed = known != nullptr && known->life == trace::Life::Crashed;
            if (!isCrashed) {
                m_badges.add(
                    RectItem{
                        card, cornerRadiusOf(layout, node), {}, false, {mark.color, 2.4}, true},
                    target);
            }
            if (!mark.text.empty()) {
                drawTagOfMark(mark, card, isCrashed);
            }
        }
    }

    void drawTagOfMark(const Gauge& mark, const Rect& card, bool isCrashed)
    {
        const auto& layout = m_canvas.layout;
        const auto caption = layout.captions.find(mark.node);
        const bool isBelow =
            caption != layout.captions.end() && caption->second.side == NodeCaption::Side::Above;
        const bool isDisc = layout.isDisc(mark.node);
        auto text =
            fitText(m_context.measure,
                    {{}, mark.text, ColorRole::Panel, 10.5, Typeface::UiBold, Align::Centre},
                    isDisc ? 170 : card.width + 24, 8);
        const double width = textBounds(m_context.measure, text).width + 14;
        const double x =
            std::max(card.centre().x - width / 2, isCrashed && !isDisc ? card.x + 8 : 6.0);
        const double y = isBelow ? card.y + card.height - 4 : card.y - (isDisc ? 15 : 11);
        const Rect tag{std::max(6.0, std::min(x, m_context.options.width - width - 6)), y, width,
                       badgeHeight};
        text.at = {tag.centre().x, tag.centre().y + 0.35 * text.size};
        const HitTarget target{HitTarget::Kind::Node, {}, mark.node};
        m_badges.add(RectItem{tag, badgeHeight / 2, {mark.color}}, target);
        m_badges.add(std::move(text), target);
        m_canvas.occupied.push_back(tag);
    }

    /// Returns the place of a node's button: the line of its fact, if the node has such a line.
    std::optional<Rect> placeOfButton(NodeId node, double width, double height)
    {
        using Side = NodeCaption::Side;
        const auto& layout = m_canvas.layout;
        const auto& card = *layout.find(node);
        if (const auto found = layout.captions.find(node);
            found != layout.captions.end() && gaugeSpaceOf(m_context.options, layout.size) == 0) {
            const auto& [rect, side] = found->second;
            const double before = side == Side::Right ? 0 : side == Side::Left ? 1 : 0.5;
            const double y = side == Side::Above
                ? rect.y + rect.height - nodeLineHeight - 2 - height
                : rect.y + nodeLineHeight + 1;
            return m_canvas.occupied.emplace_back(
                Rect{rect.x + before * (rect.width - width), y, width, height});
        }
        const double top = 36;
        if (!layout.hasDiscs && width + 12 <= card.width
            && card.height - gaugeSpaceOf(m_context.options, layout.size) >= top + height - 1) {
            return Rect{card.x + card.width - width - 6, card.y + top - 1.5, width, height};
        }
        return m_canvas.reserveBeside(node, width, height);
    }

    void drawButton(const ShownMember& member)
    {
        const auto node = member.node.id;
        if (!std::ranges::contains(m_context.options.startableNodes, node)
            || m_canvas.layout.folded.contains(node)) {
            return;
        }
        const std::string english = member.node.life == trace::Life::Crashed ? "Restart" : "Start";
        const auto label = m_words.phrases
            ? std::string(m_words.phrases->find("menu/" + english).value_or(english))
            : english;
        const double width = m_context.measure.width(label, Typeface::UiBold, 11) + 18;
        const auto rect = placeOfButton(node, width, 17);
        if (!rect) {
            return;
        }
        const HitTarget target{HitTarget::Kind::Restart, {}, node};
        const bool isHovered = m_context.options.hovered == target;
        m_badges.add(RectItem{*rect,
                              5,
                              {isHovered ? ColorRole::Calm : ColorRole::Panel},
                              true,
                              {ColorRole::Calm, 1.2},
                              true},
                     target);
        m_badges.add(TextItem{{rect->centre().x, rect->y + 12.5},
                              label,
                              isHovered ? ColorRole::Panel : ColorRole::Calm,
                              11,
                              Typeface::UiBold,
                              Align::Centre},
                     target);
    }

    /// Adds a badge beside the node. A badge with an icon drops its text if there is no room.
    std::optional<Rect> addBadge(NodeId node, std::string text, ColorRole color,
                                 std::optional<IconKind> icon = {}, bool isFilled = false)
    {
        const double indent = icon ? 17 : 6;
        const double width = m_context.measure.width(text, Typeface::UiBold, badgeFontSize);
        auto rect = m_canvas.reserveBeside(node, indent + width + 6, badgeHeight);
        if (!rect && icon) {
            const auto& card = *m_canvas.layout.find(node);
            text.clear();
            rect = m_canvas.reserveBeside(node, indent, badgeHeight)
                       .value_or(Rect{card.x + card.width - 10, card.y + card.height - 8, indent,
                                      badgeHeight});
        }
        if (!rect) {
            return rect;
        }
        const HitTarget target{HitTarget::Kind::Node, {}, node};
        m_badges.add(RectItem{*rect,
                              badgeHeight / 2,
                              {isFilled ? color : ColorRole::Panel},
                              true,
                              {color, 1},
                              true},
                     target);
        if (icon) {
            m_badges.add(IconItem{*icon, {rect->x + 8.5, rect->centre().y}, 11, color}, target);
        }
        if (!text.empty()) {
            m_badges.add(TextItem{{rect->x + indent, rect->y + 11},
                                  std::move(text),
                                  isFilled ? ColorRole::Panel : color,
                                  badgeFontSize,
                                  Typeface::UiBold},
                         target);
        }
        return rect;
    }

    /// Marks the observer of a perspective, and gives the age of each other member's state.
    void drawStateAges()
    {
        const auto* seen = m_context.options.perspective.get();
        if (seen == nullptr) {
            return;
        }
        addBadge(seen->observer, m_words.translate("seen from here"), ColorRole::Cursor, {}, true);
        for (const auto& [node, instant] : seen->asOf) {
            addBadge(node,
                     instant ? fillPlaceholders(m_words.translate("as of {} ago"),
                                                {trace::durationText(seen->state.now - *instant)})
                             : m_words.translate("no news yet"),
                     ColorRole::Cursor);
        }
    }

    /// A small node has only its name, so a node that leads or is selected gets its role here.
    void drawRoleOfSmallNode(const ShownMember& member)
    {
        const auto& [node, texts] = member;
        const bool leads = texts.tone == describe::Tone::Strong && !texts.isDown;
        if (m_canvas.layout.size == CardSize::Small && !texts.role.empty()
            && (leads || node.id == m_context.options.selected)) {
            addBadge(node.id, texts.epoch.empty() ? texts.role : texts.role + " · " + texts.epoch,
                     texts.roleColor);
        }
    }

    void drawFaults(const ShownMember& member)
    {
        const auto& node = member.node;
        if (node.life == trace::Life::Paused && !member.texts.isSilent) {
            addBadge(node.id, m_words.isPaused, ColorRole::Strong, IconKind::Pause);
        }
        if (!stagingOf(m_words).shows("faults")) {
            return;
        }
        if (const auto model = m_linkModels.find(node.id); model != m_linkModels.end()) {
            addBadge(node.id, m_words.translate(model->second), ColorRole::Strong, IconKind::Link);
        }
        if (!node.disk.empty()) {
            addBadge(node.id, m_words.translate(node.disk), ColorRole::Bad, IconKind::Disk);
        }
        if (node.clockOffset != Duration{} || node.clockRate != 1.0) {
            addBadge(node.id, clockFaultOf(node), ColorRole::Bad, IconKind::Clock);
        }
    }

    /// Adds a badge with a bar at its bottom edge, which shows `share`.
    void addLimitBadge(NodeId node, std::string text, ColorRole color, double share)
    {
        if (m_canvas.layout.folded.contains(node)) {
            text = fillPlaceholders(m_words.translate("one node: {}"), {text});
        }
        if (const auto rect = addBadge(node, std::move(text), color)) {
            m_badges.add(
                RectItem{{rect->x + 5, rect->y + badgeHeight - 2, (rect->width - 10) * share, 2},
                         0,
                         {color}},
                {HitTarget::Kind::Node, {}, node});
        }
    }

    /// Thickens the links that are busy, and adds a badge to each node that is busy or slowed.
    void drawUtilisation()
    {
        auto slowed = slowedNodesAt(*m_canvas.trace, m_context.state.event);
        std::set<NodeId> labelled; // each card shows only its busiest resource
        for (const auto& busy : trace::utilisationAt(*m_canvas.trace, m_context.state.event)) {
            const auto* state = m_context.state.node(busy.node);
            if (state != nullptr && state->life != trace::Life::Up) {
                continue;
            }
            const double share = busy.percent / 100.0;
            if (const auto wire =
                    busy.peer ? m_canvas.pathBetween(busy.node, busy.peer) : std::nullopt) {
                m_canvas.drawing.add(
                    PathItem{wire->points, {ColorRole::Cursor, 7 * share, Dash::Solid, 0.35}});
            }
            if (!isClient(busy.node)
                && labelled.insert(m_canvas.representativeOf(busy.node)).second) {
                const bool isSlowed =
                    busy.resource == trace::Resource::Cpu && slowed.erase(busy.node) > 0;
                addLimitBadge(busy.node, utilisationText(m_context.about, busy, m_words),
                              isSlowed ? ColorRole::Bad : ColorRole::Cursor, share);
            }
        }
        for (const auto node : slowed) {
            addLimitBadge(node, m_words.translate("slow CPU"), ColorRole::Bad, 0);
        }
    }

    LinkCanvas& m_canvas;
    const CardContext& m_context;
    const Vocabulary& m_words;
    std::span<const ShownMember> m_members;
    std::map<NodeId, std::string> m_linkModels;
    Drawing m_badges{};
};

} // namespace

Drawing drawBadges(LinkCanvas& canvas, std::span<const ShownMember> members)
{
    return BadgePainter(canvas, members).draw();
}

} // namespace lightcone::render

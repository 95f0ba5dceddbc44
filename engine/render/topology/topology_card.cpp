#include "engine/render/topology/topology_canvas.h"

#include <algorithm>
#include <cmath>

namespace lightcone::render {

using describe::Tone;
using trace::Life;

namespace {

constexpr double roleFontSize = 11.5;
constexpr double factFontSize = 11;
constexpr double minCardFontSize = 9.5;

/// Draws one member, as a disc or as a card.
class MemberPainter
{
public:
    MemberPainter(LinkCanvas& canvas, const ShownMember& member)
        : m_drawing(canvas.drawing)
        , m_context(canvas.context)
        , m_layout(canvas.layout)
        , m_node(member.node)
        , m_texts(member.texts)
        , m_rect(canvas.layout.nodes.at(member.node.id))
        , m_hitTarget{HitTarget::Kind::Node, m_node.lastStep, m_node.id}
        , m_isShared(canvas.layout.folded.contains(m_node.id))
        , m_isDimmed(m_context.highlights.isActive() && !m_context.highlights.hasNode(m_node.id))
        , m_left(m_rect.x + (m_rect.width < 90 ? 6 : 9))
        , m_right(m_rect.x + m_rect.width - (m_left - m_rect.x))
        , m_bottom(m_rect.y + m_rect.height - gaugeSpaceOf(m_context.options, m_layout.size))
    {
    }

    void draw()
    {
        const auto first = m_drawing.items.size();
        if (m_isShared) {
            drawStack();
        }
        drawBody();
        m_layout.hasDiscs ? drawDiscTexts() : drawCardTexts();
        if (m_isDimmed) {
            dimFrom(m_drawing, first);
        }
        if (!m_isShared) {
            drawGauges();
        }
    }

private:
    void add(Shape shape) { m_drawing.add(std::move(shape), m_hitTarget); }

    [[nodiscard]] double radius() const { return cornerRadiusOf(m_layout, m_node.id); }

    /// Returns the node's colour. A disc has its epoch's colour, as the entries of the logs have,
    /// so that a node in an old epoch stands out. In a lesson, colours may stand for values.
    [[nodiscard]] std::optional<ColorRole> color() const
    {
        if (m_texts.isDown) {
            return std::nullopt;
        }
        if (m_layout.hasDiscs && m_texts.epochNumber.value_or(0) > 0 && m_texts.tone != Tone::Bad
            && !m_context.options.vocabulary.staging) {
            return termColor(*m_texts.epochNumber);
        }
        return m_texts.hasPlainRole() ? std::nullopt : std::optional(colorOf(m_texts.tone));
    }

    /// Returns true for a leader's disc. A dimmed fill would leave too little contrast for texts.
    [[nodiscard]] bool isFilled() const
    {
        return m_layout.hasDiscs && m_texts.tone == Tone::Strong && m_node.life == Life::Up
            && !m_texts.isDown && !m_isDimmed;
    }

    /// Returns the border. A leader's border is thick, so that it stands out without colours.
    [[nodiscard]] Stroke border() const
    {
        if (m_node.life == Life::Crashed) {
            return {ColorRole::Bad, 1.4, Dash::Dashed};
        }
        if (m_texts.isDown) {
            return {ColorRole::Faint, 1, Dash::Dashed, 0.6};
        }
        if (m_node.life == Life::Paused) {
            return {ColorRole::Muted, 1.6, Dash::Dotted};
        }
        if (const auto own = color()) {
            return {*own, m_texts.tone == Tone::Strong ? 2.6 : m_texts.hasPlainRole() ? 1.3 : 2};
        }
        return {ColorRole::Faint, 1.1, Dash::Solid, 0.7};
    }

    void drawStack()
    {
        for (const double away : {5.0, 2.5}) {
            add(RectItem{{m_rect.x + away, m_rect.y - away, m_rect.width, m_rect.height},
                         radius(),
                         {ColorRole::Panel},
                         true,
                         {ColorRole::Faint, 1, Dash::Solid, 0.6},
                         true});
        }
    }

    void drawBody()
    {
        drawCardHalo(m_drawing, m_context, m_layout, m_hitTarget);
        const auto own = color();
        const auto ground = own || m_texts.isDown ? ColorRole::Panel : ColorRole::Raised;
        if (own) {
            const double opacity = isFilled() ? 1 : m_layout.hasDiscs ? 0.13 : 0.07;
            add(RectItem{m_rect, radius(), {ground}});
            add(RectItem{m_rect, radius(), {*own, opacity}, true, border(), true});
        } else {
            add(RectItem{m_rect, radius(), {ground}, true, border(), true});
        }
        if (m_node.life == Life::Crashed) {
            const double inset = m_layout.hasDiscs ? 0.25 * radius() : 0;
            add(IconItem{
                IconKind::Crash, {m_rect.x + inset, m_rect.y + inset}, 14, ColorRole::Bad});
        }
    }

    /// Draws a text that is fitted into the width `room`. Returns the text's width.
    double write(TextItem item, double room)
    {
        item = fitText(m_context.measure, std::move(item), room);
        const double width = textBounds(m_context.measure, item).width;
        if (!item.text.empty()) {
            add(std::move(item));
        }
        return width;
    }

    /// Draws the epoch, in a smaller font if necessary. Returns false if it does not fit.
    bool writeEpoch(Point at, Align align, double room, ColorRole color)
    {
        for (const double size : {10.5, minCardFontSize}) {
            if (m_context.measure.width(m_texts.epoch, Typeface::Ui, size) <= room) {
                write({at, m_texts.epoch, color, size, Typeface::Ui, align}, room);
                return true;
            }
        }
        return m_texts.epoch.empty();
    }

    /// Draws the role. Returns its width.
    double writeRole(Point at, Align align, double room)
    {
        if (m_texts.isRoleCovered) {
            // The width is fixed, so that it does not reveal the role.
            const double width = std::min(44.0, room - 16);
            const double before = align == Align::Left ? 0 : align == Align::Centre ? 0.5 : 1;
            drawHiddenValue(m_drawing, {at.x - before * width, at.y - 10.5, width, 13.5},
                            roleFontSize, m_hitTarget);
            return width;
        }
        const bool isBold = !m_texts.isDown && !m_texts.hasPlainRole()
            && (m_layout.hasDiscs || m_texts.tone == Tone::Strong);
        const auto roleColor = isBold ? color().value_or(m_texts.roleColor) : m_texts.roleColor;
        return write({at, m_texts.role, roleColor, roleFontSize,
                      isBold ? Typeface::UiBold : Typeface::Ui, align},
                     room);
    }

    /// Returns the fact in at most `count` lines. A node's button takes the place of its fact.
    [[nodiscard]] std::vector<std::string> factLines(double room, std::size_t count) const
    {
        if (m_isShared || count == 0 || m_texts.fact.empty()
            || std::ranges::contains(m_context.options.startableNodes, m_node.id)) {
            return {};
        }
        if (!m_texts.isFactWrapped) {
            return {m_texts.fact};
        }
        auto lines = wrapText(m_context.measure, m_texts.fact, Typeface::Ui, factFontSize, room);
        for (auto rest = count; rest < std::min(lines.size(), count + 2); ++rest) {
            lines[count - 1] += " " + lines[rest];
        }
        lines.resize(std::min(lines.size(), count));
        return lines;
    }

    void writeFact(Point at, Align align, double room, std::size_t count)
    {
        for (auto& line : factLines(room, count)) {
            write({at, std::move(line), m_texts.factColor, factFontSize, Typeface::Ui, align},
                  room);
            at.y += nodeLineHeight;
        }
    }

    void drawDiscTexts()
    {
        const auto centre = m_rect.centre();
        const bool isSmall = m_layout.size == CardSize::Small;
        const auto nameColor = isFilled() ? ColorRole::Panel
            : m_texts.isDown              ? ColorRole::Muted
                                          : ColorRole::Text;
        const double epochRoom = m_rect.width - 5;
        const bool holdsEpoch = !isSmall && !m_texts.epoch.empty();
        auto name = fitText(m_context.measure,
                            {centre, m_texts.name, nameColor, isSmall ? 12.0 : 15.0,
                             Typeface::UiBold, Align::Centre},
                            m_rect.width - (isSmall ? 3 : 8));
        name.at.y += holdsEpoch ? -1 : 0.35 * name.size;
        add(std::move(name));
        const Point below{centre.x, centre.y + 12};
        if (holdsEpoch && !writeEpoch(below, Align::Centre, epochRoom, nameColor)) {
            // The legend gives the epoch's name.
            write({below, m_texts.epoch.substr(m_texts.epoch.rfind(' ') + 1), nameColor, 10.5,
                   Typeface::Ui, Align::Centre},
                  epochRoom);
        }
        if (const auto caption = m_layout.captions.find(m_node.id);
            caption != m_layout.captions.end()) {
            drawCaption(caption->second);
        }
    }

    /// Draws the role and the fact beside the disc. The role has a fixed line next to the disc.
    void drawCaption(const NodeCaption& caption)
    {
        using Side = NodeCaption::Side;
        const auto& rect = caption.rect;
        const auto align = caption.side == Side::Left ? Align::Right
            : caption.side == Side::Right             ? Align::Left
                                                      : Align::Centre;
        const double x = align == Align::Left ? rect.x
            : align == Align::Right           ? rect.x + rect.width
                                              : rect.centre().x;
        const double textHeight = rect.height - gaugeSpaceOf(m_context.options, m_layout.size);
        const auto count = static_cast<std::size_t>(textHeight / nodeLineHeight) - 1;
        const bool isAbove = caption.side == Side::Above;
        const double roleBase = isAbove ? rect.y + rect.height - 5 : rect.y + 11;
        const bool hasRole = m_texts.isRoleCovered || !m_texts.role.empty();
        writeRole({x, roleBase}, align, rect.width);
        const auto lines = static_cast<double>(factLines(rect.width, count).size());
        const double skipped = hasRole ? 1 : 0;
        writeFact({x, roleBase + nodeLineHeight * (isAbove ? 1 - lines - skipped : skipped)}, align,
                  rect.width, count);
        const double used = (lines + skipped) * nodeLineHeight + 3;
        m_gaugeArea = {rect.x,
                       isAbove ? rect.y + rect.height - used - gaugeRowHeight + 3 : rect.y + used,
                       rect.width, rect.height - textHeight};
    }

    void drawCardTexts()
    {
        const double room = m_right - m_left;
        m_gaugeArea = {m_left, m_bottom - 1, room, m_rect.y + m_rect.height - m_bottom + 1};
        double base = m_rect.y + (m_layout.size == CardSize::Small ? 16.5 : 17.5);
        const double nameWidth = write({{m_left, base},
                                        m_texts.name,
                                        m_texts.isDown ? ColorRole::Muted : ColorRole::Text,
                                        13,
                                        Typeface::UiBold},
                                       room);
        if (m_layout.size == CardSize::Small) {
            return;
        }
        const auto epochColor =
            m_texts.isDown || !m_texts.epochNumber ? ColorRole::Faint : ColorRole::Muted;
        const bool hasEpoch =
            writeEpoch({m_right, base}, Align::Right, room - nameWidth - 5, epochColor);
        base += nodeLineHeight + 1;
        const double roleWidth = writeRole({m_left, base}, Align::Left, room);
        const bool hasEpochBelow = !hasEpoch
            && writeEpoch({m_right, base}, Align::Right, room - roleWidth - 5, epochColor);
        base += roleWidth > 0 || hasEpochBelow ? nodeLineHeight : 0;
        const double lines = std::floor((m_bottom - 5 - base) / nodeLineHeight) + 1;
        writeFact({m_left, base}, Align::Left, room,
                  static_cast<std::size_t>(std::max(0.0, lines)));
    }

    /// Draws the lesson's gauges. They are the lesson's focus, so they are dimmed only if the node
    /// is down.
    void drawGauges()
    {
        const auto first = m_drawing.items.size();
        Rect row{m_gaugeArea.x, m_gaugeArea.y, m_gaugeArea.width, gaugeRowHeight};
        for (const auto& gauge : m_context.options.gauges) {
            if (gauge.node == m_node.id && !surroundsCards(gauge.kind)
                && row.y + gaugeRowHeight <= m_gaugeArea.y + m_gaugeArea.height) {
                drawGauge(m_drawing, gauge, row, m_hitTarget, m_context.measure);
                row.y += gaugeRowHeight;
            }
        }
        if (m_texts.isDown) {
            dimFrom(m_drawing, first);
        }
    }

    Drawing& m_drawing;
    const CardContext& m_context;
    const TopologyLayout& m_layout;
    const trace::NodeState& m_node;
    const NodeTexts& m_texts;
    Rect m_rect;
    HitTarget m_hitTarget;
    bool m_isShared; ///< true if equal members share the card, which then has no fact
    bool m_isDimmed;
    double m_left; ///< the left and right edges of a card's texts
    double m_right;
    double m_bottom; ///< the bottom of a card's texts; gauges are drawn below it
    Rect m_gaugeArea{}; ///< known after the texts are drawn
};

} // namespace

void drawHiddenValue(Drawing& drawing, const Rect& rect, double size, const HitTarget& target)
{
    drawing.add(RectItem{rect, 3, {ColorRole::Line, 0.7}}, target);
    drawing.add(TextItem{{rect.x + rect.width / 2, rect.y + rect.height / 2 + size * 0.36},
                         "?",
                         ColorRole::Muted,
                         size,
                         Typeface::UiBold,
                         Align::Centre},
                target);
}

double cornerRadiusOf(const TopologyLayout& layout, NodeId node)
{
    return layout.isDisc(node)                        ? layout.find(node)->width / 2
        : isClient(node) && !layout.hasCompactClients ? 12
                                                      : 8;
}

void drawCardHalo(Drawing& drawing, const CardContext& context, const TopologyLayout& layout,
                  const HitTarget& target)
{
    const auto node = target.node;
    const auto& options = context.options;
    const bool isHighlighted = context.highlights.hasNode(node);
    const bool isHovered =
        options.hovered.kind == HitTarget::Kind::Node && options.hovered.node == node;
    if (isHighlighted || isHovered || options.selected == node) {
        // The halo is wide and pale, so that nobody takes it for a timer's ring.
        const Stroke halo{isHighlighted ? ColorRole::Cursor : ColorRole::Calm, 8, Dash::Solid,
                          isHighlighted || options.selected == node ? 0.3 : 0.15};
        drawing.add(RectItem{layout.find(node)->grown(4),
                             cornerRadiusOf(layout, node) + 4,
                             {},
                             false,
                             halo,
                             true},
                    target);
    }
}

void drawMember(LinkCanvas& canvas, const ShownMember& member)
{
    MemberPainter(canvas, member).draw();
}

} // namespace lightcone::render

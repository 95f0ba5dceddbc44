#include "engine/picture/topology/topology_wires.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <vector>

namespace lightcone::picture {

namespace {

constexpr std::size_t mostMeshNodes = 9; ///< up to this number of nodes, all links are drawn

/// The links that are drawn even without messages.
std::set<Pair> usualLinks(const CardContext& context, const TopologyLayout& layout)
{
    std::set<Pair> pairs;
    std::vector<node::Member> members;
    for (auto& member : membersAsTheyStand(context.about, context.state)) {
        if (layout.nodes.contains(member.id)) {
            members.push_back(std::move(member));
        }
    }
    const auto count = members.size();
    if (layoutOf(context.about) == node::Layout::Tiers) {
        for (const auto& a : members) {
            for (const auto& b : members) {
                if (a.tier + 1 == b.tier && count <= 40) {
                    pairs.insert(pairOf(a.id, b.id));
                }
            }
        }
        return pairs;
    }
    for (std::size_t i = 0; i < count && count <= mostMeshNodes; ++i) {
        for (auto j = i + 1; j < count; ++j) {
            pairs.insert(pairOf(members[i].id, members[j].id));
        }
    }
    return pairs;
}

/// Draws the link between two nodes. The states are those of its two directions, or nullptr.
class Link
{
public:
    using States = std::array<const trace::LinkState*, 2>;

    Link(Wiring& wiring, const Pair& pair, const States& states, Point from, Point to)
        : m_wiring(wiring)
        , m_states(states)
        , m_from(from)
        , m_to(to)
        , m_subject{Subject::Kind::Link, {}, pair.first, pair.second}
        , m_isDead(isDown(pair.first) || isDown(pair.second))
    {
        const auto& hovered = wiring.context.options.hovered;
        m_isHovered = hovered.kind == Subject::Kind::Link && hovered.node == pair.first
            && hovered.peer == pair.second;
    }

    void draw()
    {
        const auto first = m_wiring.drawing.items.size();
        const auto& light = m_wiring.context.light;
        const bool lit = light.link(m_subject.node, m_subject.peer);
        if (m_isHovered || lit) {
            line(m_from, m_to, {Ink::Cursor, lit ? 7.0 : 5.0, Dash::Solid, 0.35});
        }
        const bool cutThere = m_states[0] != nullptr && m_states[0]->cut;
        const bool cutBack = m_states[1] != nullptr && m_states[1]->cut;
        const Stroke open{lit ? Ink::Cursor : Ink::Line, lit ? 2.4 : 1.6, Dash::Solid,
                          m_isDead && !lit ? 0.45 : 1.0};
        const bool minor = m_isDead || isClient(m_subject.peer);
        const Stroke cut{Ink::Bad, 1.6, Dash::Dashed, minor ? 0.5 : 1.0};
        if (cutThere && cutBack) {
            line(m_from, m_to, cut);
            if (!isClient(m_subject.peer)) {
                scissors(20, {}); // a partition cuts many links of clients
            }
        } else if (cutThere || cutBack) {
            oneWay(cutThere ? m_from : m_to, cutThere ? m_to : m_from, open, cut);
        } else {
            line(m_from, m_to, open);
        }
        if (light.isOn() && !lit && !m_isHovered) {
            dimFrom(m_wiring.drawing, first);
        }
    }

    /// Labels a changed link if there is room; otherwise only marks it.
    void label()
    {
        std::string text;
        for (const auto* state : m_states) {
            const auto model = state != nullptr ? m_wiring.context.options.words.said(state->model)
                                                : std::string();
            if (!model.empty() && model != text) {
                text += (text.empty() ? "" : " / ") + model;
            }
        }
        if (text.empty()) {
            return;
        }
        const double width = m_wiring.context.measure.width(text, Typeface::Ui, 10.5);
        for (const double share : places) {
            const auto at = along(m_from, m_to, share);
            const Rect plate{at.x - width / 2 - 13, at.y + 9, width + 28, 17};
            if (!m_wiring.take(plate)) {
                continue;
            }
            add(RectItem{plate, 8.5, {Ink::Ground}, true, {Ink::Strong, 1}, true});
            add(MarkItem{Mark::Link, {plate.x + 9.5, plate.y + 8.5}, 12, Ink::Strong});
            add(TextItem{{plate.x + 20, plate.y + 12.3}, text, Ink::Strong, 10.5});
            return;
        }
        for (const double share : places) {
            const auto at = along(m_from, m_to, share);
            if (m_wiring.take({at.x - 7, at.y - 7, 14, 14})) {
                add(MarkItem{Mark::Link, at, 13, Ink::Strong});
                return;
            }
        }
    }

private:
    static constexpr std::array places{0.5, 0.38, 0.62, 0.26, 0.74};

    void add(Shape shape) { m_wiring.drawing.add(std::move(shape), m_subject); }
    void line(Point from, Point to, const Stroke& stroke, bool arrow = false)
    {
        add(LineItem{from, to, stroke, arrow});
    }

    [[nodiscard]] bool isDown(NodeId id) const
    {
        const auto* node = m_wiring.context.state.node(id);
        return node != nullptr && node->life == trace::Life::Crashed;
    }

    /// Where links cross, the marks of several cuts do not hide each other.
    void scissors(double size, Point side)
    {
        const auto placeAt = [&](double share) {
            const auto at = along(m_from, m_to, share);
            return Point{at.x + side.x, at.y + side.y};
        };
        auto centre = placeAt(0.5);
        for (const double share : places) {
            const auto at = placeAt(share);
            if (m_wiring.take({at.x - size / 2, at.y - size / 2, size, size})) {
                centre = at;
                break;
            }
        }
        add(MarkItem{Mark::Cut, centre, size, Ink::Bad});
    }

    /// The link is cut from `from` to `to`; the other direction works.
    void oneWay(Point from, Point to, const Stroke& open, const Stroke& cut)
    {
        const double length = std::max(1.0, std::hypot(to.x - from.x, to.y - from.y));
        const Point side{-(to.y - from.y) / length * 4, (to.x - from.x) / length * 4};
        line({from.x + side.x, from.y + side.y}, {to.x + side.x, to.y + side.y}, cut, true);
        Stroke carries = open;
        carries.ink = carries.ink == Ink::Line ? Ink::Muted : carries.ink;
        line({to.x - side.x, to.y - side.y}, {from.x - side.x, from.y - side.y}, carries, true);
        scissors(18, side);
    }

    Wiring& m_wiring;
    States m_states;
    Point m_from;
    Point m_to;
    Subject m_subject;
    bool m_isDead = false;
    bool m_isHovered = false;
};

} // namespace

std::optional<std::pair<Point, Point>> between(const Rect& a, const Rect& b, double marginX,
                                               double marginY)
{
    const auto from = a.centre();
    const auto to = b.centre();
    const double dx = to.x - from.x;
    const double dy = to.y - from.y;
    const auto leaves = [&](const Rect& rect) {
        const double halfX = rect.width / 2 + marginX;
        const double halfY = rect.height / 2 + marginY;
        const double byX = dx != 0 ? halfX / std::abs(dx) : 1e9;
        const double byY = dy != 0 ? halfY / std::abs(dy) : 1e9;
        return std::min(byX, byY);
    };
    const double begin = leaves(a);
    const double end = 1 - leaves(b);
    if (begin >= end) {
        return std::nullopt;
    }
    return std::pair{along(from, to, begin), along(from, to, end)};
}

Point along(Point from, Point to, double share)
{
    return {from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share};
}

Wiring::Wiring(Drawing& theDrawing, const CardContext& theContext, const TopologyLayout& theLayout,
               const trace::Trace* theTrace)
    : drawing(theDrawing)
    , context(theContext)
    , layout(theLayout)
    , trace(theTrace)
{
    for (const auto* cards : {&layout.nodes, &layout.clients}) {
        for (const auto& [node, rect] : *cards) {
            block(rect.grown(-3)); // a label may touch the border
        }
    }
    if (layout.keySpace.width > 0) {
        block(layout.keySpace);
    }
}

NodeId Wiring::standIn(NodeId node) const
{
    return isClient(node) && layout.crowdCount > 0 ? layout.clients.begin()->first : node;
}

bool Wiring::take(const Rect& rect)
{
    const auto& options = context.options;
    const bool isFree = rect.x >= 0 && rect.y >= 0 && rect.x + rect.width <= options.width
        && rect.y + rect.height <= options.height && space.isFree(rect);
    if (isFree) {
        block(rect);
    }
    return isFree;
}

void Wiring::block(const Rect& rect)
{
    space.block(rect);
    obstacles.push_back(rect);
}

void drawLinks(Wiring& wiring)
{
    const auto& state = wiring.context.state;
    std::map<Pair, Link::States> states;
    for (const auto& link : state.links) {
        const auto pair = pairOf(link.from, link.to);
        states[pair][link.from == pair.first ? 0 : 1] = &link;
    }
    auto pairs = usualLinks(wiring.context, wiring.layout);
    for (const auto& [pair, link] : states) {
        if (!isClient(pair.first)) { // clients do not talk to each other
            pairs.insert(pair);
        }
    }
    for (const auto& flight : state.flights) {
        pairs.insert(pairOf(wiring.standIn(flight.from), wiring.standIn(flight.to)));
    }
    std::vector<Link> links;
    for (const auto& pair : pairs) {
        const auto* a = wiring.layout.find(pair.first);
        const auto* b = wiring.layout.find(pair.second);
        const auto ends = a != nullptr && b != nullptr ? between(*a, *b) : std::nullopt;
        if (!ends) {
            continue;
        }
        const auto known = states.find(pair);
        links.emplace_back(wiring, pair, known != states.end() ? known->second : Link::States{},
                           ends->first, ends->second);
    }
    for (auto& link : links) {
        link.draw();
    }
    for (auto& link : links) {
        link.label();
    }
}

} // namespace lightcone::picture

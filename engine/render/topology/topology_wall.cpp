#include "engine/render/topology/topology_canvas.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <limits>
#include <numbers>
#include <set>
#include <vector>

namespace lightcone::render {

namespace {

constexpr double wallWidth = 3;
constexpr std::size_t maxTiedCards = 6;

/// The links that are cut in both directions.
std::set<NodePair> severedLinks(const trace::ClusterState& state)
{
    std::set<NodePair> once;
    std::set<NodePair> twice;
    for (const auto& link : state.links) {
        if (link.cut && !once.insert(pairOf(link.from, link.to)).second) {
            twice.insert(pairOf(link.from, link.to));
        }
    }
    return twice;
}

/// Returns the connected components of the nodes, ignoring the severed links.
std::vector<std::vector<NodeId>> groupsAmong(std::vector<NodeId> left,
                                             const std::set<NodePair>& severed)
{
    std::vector<std::vector<NodeId>> groups;
    while (!left.empty()) {
        auto& group = groups.emplace_back(1, left.back());
        left.pop_back();
        for (std::size_t i = 0; i < group.size(); ++i) {
            const auto reached = std::stable_partition(left.begin(), left.end(), [&](NodeId node) {
                return severed.contains(pairOf(group[i], node));
            });
            group.insert(group.end(), reached, left.end());
            left.erase(reached, left.end());
        }
    }
    return groups;
}

/// The shape of one side of a partition: its cards, and line segments ("ties") that join distant
/// cards into one area.
struct SideShape
{
    std::vector<Rect> cards{};
    std::vector<std::pair<Point, Point>> ties{};

    [[nodiscard]] double distanceTo(Point point) const
    {
        double minimum = std::numeric_limits<double>::max();
        for (const auto& card : cards) {
            const double x = std::max({card.x - point.x, 0.0, point.x - card.x - card.width});
            const double y = std::max({card.y - point.y, 0.0, point.y - card.y - card.height});
            minimum = std::min(minimum, x * x + y * y);
        }
        for (const auto& [from, to] : ties) {
            const Point way{to.x - from.x, to.y - from.y};
            const double share = ((point.x - from.x) * way.x + (point.y - from.y) * way.y)
                / std::max(1.0, way.x * way.x + way.y * way.y);
            const auto foot = interpolate(from, to, std::clamp(share, 0.0, 1.0));
            const Point away{point.x - foot.x, point.y - foot.y};
            minimum = std::min(minimum, away.x * away.x + away.y * away.y);
        }
        return std::sqrt(minimum);
    }
};

/// If a straight wall fits between the two sides, returns two points whose perpendicular bisector
/// is that wall.
std::optional<std::pair<Point, Point>> polesOfSides(const SideShape& one, const SideShape& other)
{
    constexpr int directions = 48;
    constexpr double far = 2000;
    std::optional<std::pair<Point, Point>> poles;
    double widest = wallWidth + 2;
    for (int step = 0; step < directions; ++step) {
        const double angle = 2 * std::numbers::pi * step / directions;
        const Point way{std::cos(angle), std::sin(angle)};
        const auto reach = [way](const SideShape& side, double sign) {
            double maximum = std::numeric_limits<double>::lowest();
            for (const auto& card : side.cards) {
                const auto at = card.centre();
                const double size = std::abs(way.x) * card.width + std::abs(way.y) * card.height;
                maximum = std::max(maximum, sign * (at.x * way.x + at.y * way.y) + size / 2);
            }
            return sign * maximum;
        };
        const double ends = reach(one, 1);
        const double begins = reach(other, -1);
        if (begins - ends > widest) {
            widest = begins - ends;
            const double middle = (begins + ends) / 2;
            poles = {{way.x * (middle - far), way.y * (middle - far)},
                     {way.x * (middle + far), way.y * (middle + far)}};
        }
    }
    return poles;
}

std::vector<SideShape> shapesOfSides(const SideByNode& sides, const TopologyLayout& layout)
{
    std::vector<SideShape> shapes;
    for (const auto& [node, side] : sides) {
        shapes.resize(std::max(shapes.size(), side + 1));
        shapes[side].cards.push_back(*layout.find(node));
    }
    const auto cards = shapes[1].cards;
    for (const auto& [node, caption] : layout.captions) {
        if (const auto side = sides.find(node); side != sides.end()) {
            shapes[side->second].cards.push_back(coreOfCaption(caption));
        }
    }
    if (const auto poles = shapes.size() == 2 ? polesOfSides(shapes[0], shapes[1]) : std::nullopt) {
        shapes[0].cards = {Rect{poles->first.x, poles->first.y}};
        shapes[1].cards = {Rect{poles->second.x, poles->second.y}};
        return shapes;
    }
    // Only the second side gets ties, because the ties of two sides could cross.
    for (std::size_t a = 0; a < cards.size() && cards.size() <= maxTiedCards; ++a) {
        for (auto b = a + 1; b < cards.size(); ++b) {
            const auto from = cards[a].centre();
            const auto to = cards[b].centre();
            if (std::ranges::none_of(sides, [&](const auto& each) {
                    return each.second != 1
                        && passesThrough(from, to, layout.find(each.first)->grown(12));
                })) {
                shapes[1].ties.emplace_back(from, to);
            }
        }
    }
    return shapes;
}

/// A point of an area's outline.
struct OutlinePoint
{
    Point at;
    bool onRim; ///< true on the picture's edge, where no wall is drawn
};
using SideOutline = std::vector<OutlinePoint>;

/// A grid that stores the nearest side for each of its points. The wall runs where two sides are
/// equally near, so it touches no card, even if the sides' cards are interleaved.
class SideField
{
public:
    SideField(const Rect& area, std::vector<SideShape> shapes)
        : m_area(area)
        , m_shapes(std::move(shapes))
        , m_columns(linesFor(area.width))
        , m_rows(linesFor(area.height))
        , m_nearest(m_columns * m_rows)
    {
        for (std::size_t i = 0; i < m_nearest.size(); ++i) {
            auto& nearest = m_nearest[i];
            for (std::size_t side = 0; side < m_shapes.size() && !isRim(i); ++side) {
                const double distance = m_shapes[side].distanceTo(pointOf(i));
                if (distance < nearest.distance) {
                    nearest = {side, distance};
                }
            }
        }
    }

    /// Returns the closed outlines of a side. Outer outlines are clockwise, and those of holes are
    /// counterclockwise.
    [[nodiscard]] std::vector<SideOutline> outlinesOf(std::size_t side) const
    {
        // Marching squares. An Edge is a grid point inside the side and its neighbour outside.
        using Edge = std::pair<std::size_t, std::size_t>;
        std::map<Edge, Edge> next;
        for (std::size_t i = 0; i + m_columns + 1 < m_nearest.size(); ++i) {
            const std::array corners{i, i + 1, i + m_columns + 1, i + m_columns};
            const auto inside = [&](std::size_t k) {
                return m_nearest[corners[k % 4]].side == side;
            };
            for (std::size_t k = 0; k < 4; ++k) {
                if (inside(k) && !inside(k + 1)) {
                    auto back = k + 2;
                    while (!inside(back)) {
                        ++back;
                    }
                    next[{corners[k], corners[(k + 1) % 4]}] = {corners[back % 4],
                                                                corners[(back - 1) % 4]};
                }
            }
        }
        std::vector<SideOutline> outlines;
        while (!next.empty()) {
            auto& outline = outlines.emplace_back();
            for (auto step = next.extract(next.begin()); step; step = next.extract(step.mapped())) {
                outline.push_back(crossing(step.key().first, step.key().second));
            }
        }
        return outlines;
    }

private:
    struct Nearest
    {
        std::size_t side = std::numeric_limits<std::size_t>::max();
        double distance = std::numeric_limits<double>::max();
    };

    /// Returns the number of grid lines for a length. It includes an extra line beyond each edge of
    /// the area, so that every outline is closed.
    static std::size_t linesFor(double length)
    {
        return static_cast<std::size_t>(std::clamp(length / 7, 2.0, 90.0)) + 2;
    }

    [[nodiscard]] bool isRim(std::size_t i) const
    {
        return (i + 1) % m_columns <= 1 || i < m_columns || i >= m_columns * (m_rows - 1);
    }

    [[nodiscard]] Point pointOf(std::size_t i) const
    {
        const auto share = [](std::size_t line, std::size_t lines) {
            return static_cast<double>(line - 1) / static_cast<double>(lines - 3);
        };
        return {m_area.x + m_area.width * share(i % m_columns, m_columns),
                m_area.y + m_area.height * share(i / m_columns, m_rows)};
    }

    [[nodiscard]] OutlinePoint crossing(std::size_t in, std::size_t out) const
    {
        if (isRim(out)) {
            return {pointOf(in), true};
        }
        const double lead =
            m_shapes[m_nearest[out].side].distanceTo(pointOf(in)) - m_nearest[in].distance;
        const double lag =
            m_shapes[m_nearest[in].side].distanceTo(pointOf(out)) - m_nearest[out].distance;
        return {interpolate(pointOf(in), pointOf(out), lead / std::max(0.001, lead + lag)), false};
    }

    Rect m_area;
    std::vector<SideShape> m_shapes;
    std::size_t m_columns;
    std::size_t m_rows;
    std::vector<Nearest> m_nearest;
};

/// Returns the area that the wall may cross: the whole picture, minus the clients' strip if no
/// client in that strip belongs to a side.
Rect walledArea(const LinkCanvas& wiring, const SideByNode& sides)
{
    const auto& options = wiring.context.options;
    double left = 10;
    double top = options.toolbarHeight + 10;
    double bottom = options.height - 10;
    for (const auto& [client, card] : wiring.layout.clients) {
        const auto all = [&](auto lies) {
            return std::ranges::all_of(
                sides, [&](const auto& each) { return lies(*wiring.layout.find(each.first)); });
        };
        auto strip = card.grown(4);
        if (const auto caption = wiring.layout.captions.find(client);
            caption != wiring.layout.captions.end()) {
            strip.width = std::max(strip.width, caption->second.rect.width);
        }
        if (all([&](const Rect& other) { return other.y > strip.y + strip.height; })) {
            top = std::max(top, strip.y + strip.height);
        } else if (all([&](const Rect& other) { return other.y + other.height < strip.y; })) {
            bottom = std::min(bottom, strip.y);
        } else if (all([&](const Rect& other) { return other.x > strip.x + strip.width; })) {
            left = std::max(left, strip.x + strip.width);
        }
    }
    return {left, top, std::max(1.0, options.width - 10 - left), std::max(1.0, bottom - top)};
}

/// Returns the parts of an outline that are not on the picture's edge.
std::vector<std::vector<Point>> wallsAlong(SideOutline outline)
{
    const auto rim = std::ranges::find(outline, true, &OutlinePoint::onRim);
    std::rotate(outline.begin(), rim == outline.end() ? outline.begin() : rim, outline.end());
    outline.push_back(outline.front());
    std::vector<std::vector<Point>> walls(1);
    for (const auto& point : outline) {
        if (!point.onRim) {
            walls.back().push_back(point.at);
        } else if (!walls.back().empty()) {
            walls.emplace_back();
        }
    }
    std::erase_if(walls, [](const auto& wall) { return wall.size() < 2; });
    return walls;
}

/// Returns an outline around a frame, with enough points to offer several positions for the wall's
/// label.
SideOutline outlineAround(const Rect& frame)
{
    constexpr int steps = 8;
    const auto [x, y, width, height] = frame.grown(2);
    const std::array<Point, 4> corners{
        {{x, y}, {x + width, y}, {x + width, y + height}, {x, y + height}}};
    SideOutline outline;
    for (std::size_t i = 0; i < corners.size(); ++i) {
        for (int step = 0; step < steps; ++step) {
            outline.push_back(
                {interpolate(corners[i], corners[(i + 1) % 4], 1.0 * step / steps), false});
        }
    }
    return outline;
}

void tintSide(Drawing& drawing, const SideOutline& outline, std::size_t side)
{
    PathItem area{{}, {ColorRole::Line, 0}, true, tintOfSide(side), true};
    double turn = 0;
    for (std::size_t i = 0; i < outline.size(); ++i) {
        const auto& a = outline[i].at;
        const auto& b = outline[(i + 1) % outline.size()].at;
        turn += a.x * b.y - b.x * a.y;
        area.points.push_back(a);
    }
    if (turn > 0) {
        drawing.add(std::move(area));
    }
}

/// Draws the wall's label near one of its ends, where few messages pass.
void labelWall(LinkCanvas& wiring, const std::vector<Point>& wall, bool hovered)
{
    const HitTarget target{HitTarget::Kind::Wall};
    const auto& words = wiring.context.options.vocabulary;
    const auto name = words.translate("partition");
    const auto offer = words.translate("click to heal");
    const auto widthOf = [&](const std::string& text) {
        return wiring.context.measure.width(text, Typeface::UiBold, 10.5) + 14;
    };
    const double width = std::max(widthOf(name), widthOf(offer));
    for (std::size_t i = 2; i < wall.size(); ++i) {
        const auto& at = wall[i % 2 == 0 ? i / 2 : wall.size() - 1 - i / 2];
        const Rect plate{at.x - width / 2, at.y - 9, width, 18};
        if (plate.x >= 10 && plate.y >= wiring.context.options.toolbarHeight + 10
            && plate.x + width <= wiring.context.options.width - 10 && wiring.tryReserve(plate)) {
            wiring.drawing.add(
                RectItem{plate, 9, {ColorRole::Panel}, true, {ColorRole::Bad, 1.3}, true}, target);
            wiring.drawing.add(TextItem{{at.x, at.y + 3.7},
                                        hovered ? offer : name,
                                        ColorRole::Bad,
                                        10.5,
                                        Typeface::UiBold,
                                        Align::Centre},
                               target);
            return;
        }
    }
}

/// Returns the gap between two rectangles; 0 if they touch.
double gapBetween(const Rect& a, const Rect& b)
{
    const double x = std::max({a.x - b.x - b.width, b.x - a.x - a.width, 0.0});
    const double y = std::max({a.y - b.y - b.height, b.y - a.y - a.height, 0.0});
    return std::sqrt(x * x + y * y);
}

/// The gaps between a position for a client's card and the nearest other cards.
struct ClientGaps
{
    double toOwnSide = std::numeric_limits<double>::max(); ///< to a member of the client's side
    double toOtherSides = std::numeric_limits<double>::max(); ///< to a member of another side
    double toAnyCard = std::numeric_limits<double>::max();

    [[nodiscard]] bool isOnOwnSide() const { return toOwnSide <= toOtherSides; }
};

ClientGaps gapsAround(const Rect& card, NodeId client, const TopologyLayout& layout,
                      const SideByNode& sides)
{
    ClientGaps gaps;
    for (const auto& [node, other] : layout.nodes) {
        const double gap = gapBetween(card, other);
        gaps.toAnyCard = std::min(gaps.toAnyCard, gap);
        if (const auto caption = layout.captions.find(node); caption != layout.captions.end()) {
            gaps.toAnyCard = std::min(gaps.toAnyCard, gapBetween(card, caption->second.rect));
        }
        if (const auto side = sides.find(node); side != sides.end()) {
            auto& nearest = side->second == sides.at(client) ? gaps.toOwnSide : gaps.toOtherSides;
            nearest = std::min(nearest, gap);
        }
    }
    for (const auto& [node, other] : layout.clients) {
        if (node != client) {
            gaps.toAnyCard = std::min(gaps.toAnyCard, gapBetween(card, other));
        }
    }
    return gaps;
}

/// Returns the free position on the client's side that is farthest from the other sides.
std::optional<Rect> positionOnOwnSide(NodeId client, const TopologyLayout& layout,
                                      const SideByNode& sides, const TopologyOptions& options)
{
    constexpr int steps = 24;
    constexpr double minGap = 16; // leaves space for the label below the card
    constexpr double maxWidth = 132;
    auto card = layout.clients.at(client);
    card.width = std::min(card.width, maxWidth);
    const double top = options.toolbarHeight + (options.title.empty() ? 20 : 56);
    const Rect range{20, top, options.width - card.width - 44,
                     options.height - card.height - top - 24};
    std::optional<Rect> best;
    double bestScore = std::numeric_limits<double>::lowest();
    for (int row = 0; row <= steps && range.width >= 0 && range.height >= 0; ++row) {
        for (int column = 0; column <= steps; ++column) {
            card.x = std::round(range.x + range.width * column / steps);
            card.y = std::round(range.y + range.height * row / steps);
            const auto gaps = gapsAround(card, client, layout, sides);
            const double score = gaps.toOtherSides - gaps.toOwnSide / 2;
            if (gaps.isOnOwnSide() && gaps.toAnyCard >= minGap && score > bestScore) {
                best = card;
                bestScore = score;
            }
        }
    }
    return best;
}

} // namespace

void moveClientsToTheirSides(TopologyLayout& layout, const trace::ClusterState& state,
                             const TopologyOptions& options)
{
    const auto sides = sidesOf(state, layout);
    for (auto& [client, card] : layout.clients) {
        if (sides.contains(client) && !options.positions.contains(client)
            && !gapsAround(card, client, layout, sides).isOnOwnSide()) {
            card = positionOnOwnSide(client, layout, sides, options).value_or(card);
        }
    }
}

SideByNode sidesOf(const trace::ClusterState& state, const TopologyLayout& layout)
{
    const auto severed = severedLinks(state);
    if (severed.empty()) {
        return {};
    }
    std::vector<NodeId> running;
    std::vector<NodeId> others;
    for (const auto& [id, card] : layout.nodes) {
        const auto* node = state.node(id);
        (node != nullptr && node->life != trace::Life::NotStarted ? running : others).push_back(id);
    }
    for (const auto& [id, card] : layout.clients) {
        if (layout.sharedClientCount == 0) {
            others.push_back(id);
        }
    }
    auto groups = groupsAmong(running, severed);
    // Sort the groups by size. A shared card counts once for each node that it represents.
    std::ranges::stable_sort(groups, std::greater<>(), [&](const std::vector<NodeId>& cards) {
        return std::ssize(cards) + std::ranges::count_if(layout.folded, [&](const auto& each) {
                   return each.first != each.second && std::ranges::contains(cards, each.second);
               });
    });
    SideByNode sides;
    if (groups.size() < 2) {
        return sides;
    }
    for (std::size_t side = 0; side < groups.size(); ++side) {
        for (const auto node : groups[side]) {
            sides[node] = side;
        }
    }
    for (const auto other : others) {
        std::set<std::size_t> reached;
        for (const auto node : running) {
            if (!severed.contains(pairOf(other, node))) {
                reached.insert(sides[node]);
            }
        }
        if (reached.size() == 1) {
            sides[other] = *reached.begin();
        }
    }
    return sides;
}

Fill tintOfSide(std::size_t side)
{
    constexpr std::array colors{ColorRole::Owner7, ColorRole::Owner1, ColorRole::Owner0,
                                ColorRole::Owner2, ColorRole::Owner3};
    return {colors[side % colors.size()], 0.11};
}

void drawPartitionWall(LinkCanvas& wiring, const std::vector<Rect>& regions)
{
    const auto& sides = wiring.sides;
    if (sides.empty()) {
        return;
    }
    auto shapes = shapesOfSides(sides, wiring.layout);
    const auto count = shapes.size();
    const SideField field(walledArea(wiring, sides), std::move(shapes));
    std::vector<std::vector<Point>> walls;
    for (std::size_t side = 1; side < count; ++side) {
        const auto frame = std::ranges::find_if(regions, [&](const Rect& region) {
            return std::ranges::all_of(sides, [&](const auto& each) {
                return (each.second == side) == region.overlaps(*wiring.layout.find(each.first));
            });
        });
        for (const auto& outline : frame != regions.end()
                 ? std::vector<SideOutline>{outlineAround(*frame)}
                 : field.outlinesOf(side)) {
            tintSide(wiring.drawing, outline, side);
            const auto parts = wallsAlong(outline);
            walls.insert(walls.end(), parts.begin(), parts.end());
        }
    }
    const bool hovered = wiring.context.options.hovered.kind == HitTarget::Kind::Wall;
    for (const auto& wall : walls) {
        wiring.drawing.add(PathItem{wall, {ColorRole::Bad, hovered ? wallWidth + 2 : wallWidth}},
                           {HitTarget::Kind::Wall});
    }
    if (!walls.empty()) {
        labelWall(wiring, *std::ranges::max_element(walls, {}, &std::vector<Point>::size), hovered);
    }
}

} // namespace lightcone::render

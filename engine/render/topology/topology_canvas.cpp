#include "engine/render/topology/topology_canvas.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

namespace lightcone::render {

namespace {

constexpr std::size_t maxCardsToAvoid = 16; ///< with more cards, all links are straight lines
constexpr int wireSteps = 14;

/// A node's outline, at which its links end.
struct LinkEnd
{
    Rect rect;
    bool isDisc;
};

/// Returns the fraction of the line from the node's centre to `to` at which the line leaves the
/// node. A disc's links end outside its timer's ring.
double leavesAt(const LinkEnd& end, Point from, Point to)
{
    const auto& rect = end.rect;
    if (end.isDisc) {
        return (rect.width / 2 + timerRingGap + 1)
            / std::max(0.001, std::hypot(to.x - from.x, to.y - from.y));
    }
    const auto byAxis = [](double start, double change, double low, double size) {
        return change == 0 ? 1e9 : ((change > 0 ? low + size : low) - start) / change;
    };
    return std::min(byAxis(from.x, to.x - from.x, rect.x, rect.width),
                    byAxis(from.y, to.y - from.y, rect.y, rect.height));
}

/// Returns a curve between two cards. Its midpoint is `aside` away from the straight line.
std::optional<LinkPath> wireBetween(const LinkEnd& a, const LinkEnd& b, double aside)
{
    const auto from = a.rect.centre();
    const auto to = b.rect.centre();
    if (aside == 0) {
        const double begin = leavesAt(a, from, to);
        const double end = 1 - leavesAt(b, to, from);
        return begin < end
            ? std::optional(LinkPath{{interpolate(from, to, begin), interpolate(from, to, end)}})
            : std::nullopt;
    }
    const auto ahead = LinkPath{{from, to}}.direction();
    const auto middle = interpolate(from, to, 0.5);
    const Point pull{middle.x - ahead.y * 2 * aside, middle.y + ahead.x * 2 * aside};
    const auto begin = interpolate(from, pull, std::min(1.0, leavesAt(a, from, pull)));
    const auto end = interpolate(to, pull, std::min(1.0, leavesAt(b, to, pull)));
    LinkPath wire;
    for (int step = 0; step <= wireSteps; ++step) {
        const double share = static_cast<double>(step) / wireSteps;
        wire.points.push_back(
            interpolate(interpolate(begin, pull, share), interpolate(pull, end, share), share));
    }
    return wire;
}

/// Returns a straight link between the facing sides of two cards in different tiers.
std::optional<LinkPath> wireAcrossTiers(const Rect& a, const Rect& b, bool sideways)
{
    const auto portOf = [sideways](const Rect& card, const Rect& other) {
        const auto at = card.centre();
        const Point way{other.centre().x - at.x, other.centre().y - at.y};
        const Point half{card.width / 2, card.height / 2};
        return sideways ? Point{at.x + std::copysign(half.x, way.x),
                                at.y + std::clamp(way.y / 6, -0.7 * half.y, 0.7 * half.y)}
                        : Point{at.x + std::clamp(way.x / 6, -0.7 * half.x, 0.7 * half.x),
                                at.y + std::copysign(half.y, way.y)};
    };
    const double gap = sideways ? std::abs(a.centre().x - b.centre().x) - (a.width + b.width) / 2
                                : std::abs(a.centre().y - b.centre().y) - (a.height + b.height) / 2;
    return gap > 10 ? std::optional(LinkPath{{portOf(a, b), portOf(b, a)}}) : std::nullopt;
}

} // namespace

Point interpolate(Point from, Point to, double share)
{
    return {from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share};
}

bool passesThrough(Point from, Point to, const Rect& rect)
{
    double enters = 0;
    double leaves = 1;
    const auto clip = [&](double start, double change, double low, double size) {
        if (change == 0) {
            return start >= low && start <= low + size;
        }
        const double one = (low - start) / change;
        const double other = (low + size - start) / change;
        enters = std::max(enters, std::min(one, other));
        leaves = std::min(leaves, std::max(one, other));
        return enters <= leaves;
    };
    return clip(from.x, to.x - from.x, rect.x, rect.width)
        && clip(from.y, to.y - from.y, rect.y, rect.height);
}

Point LinkPath::at(double share) const
{
    const double place = std::clamp(share, 0.0, 1.0) * static_cast<double>(points.size() - 1);
    const auto before = std::min(static_cast<std::size_t>(place), points.size() - 2);
    return interpolate(points[before], points[before + 1], place - static_cast<double>(before));
}

double LinkPath::length() const
{
    double sum = 0;
    for (std::size_t i = 1; i < points.size(); ++i) {
        sum += std::hypot(points[i].x - points[i - 1].x, points[i].y - points[i - 1].y);
    }
    return std::max(1.0, sum);
}

Point LinkPath::direction() const
{
    const Point way{points.back().x - points.front().x, points.back().y - points.front().y};
    const double size = std::max(0.001, std::hypot(way.x, way.y));
    return {way.x / size, way.y / size};
}

LinkCanvas::LinkCanvas(Drawing& theDrawing, const CardContext& theContext,
                       const TopologyLayout& theLayout, const trace::Trace* theTrace)
    : drawing(theDrawing)
    , context(theContext)
    , layout(theLayout)
    , trace(theTrace)
    , sides(sidesOf(theContext.state, theLayout))
{
    // A label may touch the border of a card.
    for (const auto& [id, rect] : layout.nodes) {
        occupied.push_back(rect.grown(layout.hasDiscs ? 1 : -2));
        const auto* node = context.state.node(id);
        if (!layout.hasDiscs && node != nullptr && node->life == trace::Life::Crashed) {
            occupied.push_back(Rect{rect.x, rect.y}.grown(8)); // the sign of the crash
        }
    }
    for (const auto& [id, caption] : layout.captions) {
        occupied.push_back(caption.rect);
    }
    for (const auto& [id, rect] : layout.clients) {
        occupied.push_back(rect.grown(-2));
        occupied.back().height += sides.contains(id) && !layout.hasCompactClients ? 15 : 0;
        if (layout.sharedClientCount > 0 && layout.clientTags.empty()) {
            break;
        }
    }
}

NodeId LinkCanvas::representativeOf(NodeId node) const
{
    if (const auto shared = layout.folded.find(node); shared != layout.folded.end()) {
        return shared->second;
    }
    if (const auto tag = layout.clientTags.find(node); tag != layout.clientTags.end()) {
        return tag->second;
    }
    return isClient(node) && layout.sharedClientCount > 0 ? layout.clients.begin()->first : node;
}

std::optional<LinkPath> LinkCanvas::pathBetween(NodeId from, NodeId to) const
{
    const auto first = representativeOf(from);
    const auto pair = pairOf(first, representativeOf(to));
    const auto [known, isNew] = m_paths.try_emplace(pair);
    if (isNew) {
        known->second = findPath(pair.first, pair.second);
    }
    auto path =
        layout.find(from) != nullptr && layout.find(to) != nullptr ? known->second : std::nullopt;
    if (path && first != pair.first) {
        std::ranges::reverse(path->points);
    }
    return path;
}

bool LinkCanvas::isClear(const LinkPath& path, NodeId from, NodeId to, bool avoidsCaptions) const
{
    const auto& options = context.options;
    const auto picture =
        Rect{0, options.toolbarHeight, options.width, options.height - options.toolbarHeight}.grown(
            -10);
    for (std::size_t i = 1; i < path.points.size(); ++i) {
        const auto start = path.points[i - 1];
        const auto end = path.points[i];
        const auto blocks = [&](const auto& card) {
            return card.first != from && card.first != to
                && passesThrough(start, end, card.second.grown(1));
        };
        const auto crosses = [&](const auto& caption) {
            return !isClient(caption.first)
                && passesThrough(start, end, coreOfCaption(caption.second));
        };
        if (!picture.contains(end) || std::ranges::any_of(layout.nodes, blocks)
            || (layout.sharedClientCount == 0 && std::ranges::any_of(layout.clients, blocks))
            || (avoidsCaptions && std::ranges::any_of(layout.captions, crosses))) {
            return false;
        }
    }
    return true;
}

std::optional<LinkPath> LinkCanvas::findPath(NodeId from, NodeId to) const
{
    const auto* a = layout.find(from);
    const auto* b = layout.find(to);
    if (a == nullptr || b == nullptr) {
        return std::nullopt;
    }
    const LinkEnd start{*a, layout.isDisc(from)};
    const LinkEnd end{*b, layout.isDisc(to)};
    auto straight = wireBetween(start, end, 0);
    if (!straight || layout.nodes.size() > maxCardsToAvoid) {
        return straight;
    }
    if (!layout.hasDiscs && (isClient(to) || layoutOf(context.about) == node::Layout::Tiers)) {
        const bool isSideways =
            isClient(to) ? hasClientsAtLeft(context.options) : layout.hasColumns;
        auto across = wireAcrossTiers(*a, *b, isSideways);
        if (across && isClear(*across, from, to, false)) {
            return across;
        }
    }
    // The captions already avoid the links between members, as far as they can.
    for (const bool avoidsCaptions : {isClient(to) && layout.hasDiscs, false}) {
        for (const double aside : {0, 12, -12, 24, -24, 38, -38, 54, -54, 72, -72, 96, -96}) {
            if (avoidsCaptions && std::abs(aside) > 54) {
                break;
            }
            if (auto path = wireBetween(start, end, aside);
                isClear(*path, from, to, avoidsCaptions)) {
                return path;
            }
        }
    }
    return straight;
}

bool LinkCanvas::isFree(const Rect& rect) const
{
    const auto& options = context.options;
    const auto inner = rect.grown(-0.01);
    return rect.x >= 0 && rect.y >= options.toolbarHeight && rect.x + rect.width <= options.width
        && rect.y + rect.height <= options.height
        && std::ranges::none_of(occupied, [&](const Rect& other) { return other.overlaps(inner); });
}

bool LinkCanvas::tryReserve(const Rect& rect)
{
    if (!isFree(rect)) {
        return false;
    }
    occupied.push_back(rect);
    return true;
}

std::optional<Rect> LinkCanvas::reserveNear(Point at, double width, double height, double farthest)
{
    constexpr double step = 10;
    for (int ring = 0; ring * step <= farthest; ++ring) {
        for (const auto& way : {Point{0, -1}, Point{0, 1}, Point{-1, 0}, Point{1, 0},
                                Point{-1, -0.6}, Point{1, -0.6}, Point{-1, 0.6}, Point{1, 0.6}}) {
            const Rect rect{at.x + way.x * ring * step - width / 2,
                            at.y + way.y * ring * step - height / 2, width, height};
            if (tryReserve(rect)) {
                return rect;
            }
        }
    }
    return std::nullopt;
}

std::optional<Rect> LinkCanvas::reserveBeside(NodeId node, double width, double height)
{
    const auto* card = layout.find(node);
    if (card == nullptr) {
        return std::nullopt;
    }
    const double gap = layout.isDisc(node) ? timerRingGap + 3 : -2;
    const auto centre = card->centre();
    const double below = card->y + card->height + gap;
    const double above = card->y - gap - height;
    const double right = card->x + card->width + gap;
    const double left = card->x - gap - width;
    const double middle = centre.y - height / 2;
    const bool isOnRight = centre.x >= context.options.width / 2;
    std::vector<Point> corners;
    const auto addSide = [&](double x) {
        for (const double y : {middle, middle + height + 2, middle - height - 2}) {
            corners.push_back({x, y});
        }
    };
    if (layout.isDisc(node)) {
        // The outer side of a ring has no links, so no message covers a badge there.
        addSide(isOnRight ? right : left);
        const double outer = std::clamp(isOnRight ? centre.x - 12 : centre.x + 12 - width, 12.0,
                                        std::max(12.0, context.options.width - 12 - width));
        for (const double y : {below, above, below + height + 2, above - height - 2}) {
            corners.push_back({outer, y});
        }
    }
    for (const double y : {below, above}) {
        corners.push_back({card->x + 4, y});
        corners.push_back({card->x + card->width - width - 4, y});
    }
    addSide(right);
    addSide(left);
    for (const auto corner : corners) {
        if (const Rect rect{corner.x, corner.y, width, height}; tryReserve(rect)) {
            return rect;
        }
    }
    return reserveNear(centre, width, height, std::max(card->width, width));
}

} // namespace lightcone::render

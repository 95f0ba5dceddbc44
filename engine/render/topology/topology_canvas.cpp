#include "engine/render/topology/topology_canvas.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace lightcone::render {

namespace {

constexpr std::size_t maxCardsToAvoid = 16; ///< with more cards, all links are straight lines
constexpr int wireSteps = 14;

/// Returns the fraction of the line from `from` to `to` at which the line leaves the rectangle.
/// `from` must be inside the rectangle.
double leavesAt(const Rect& rect, Point from, Point to)
{
    const auto byAxis = [](double start, double change, double low, double size) {
        return change == 0 ? 1e9 : ((change > 0 ? low + size : low) - start) / change;
    };
    return std::min(byAxis(from.x, to.x - from.x, rect.x, rect.width),
                    byAxis(from.y, to.y - from.y, rect.y, rect.height));
}

/// Returns a curve between two cards. Its midpoint is `aside` away from the straight line.
std::optional<LinkPath> wireBetween(const Rect& a, const Rect& b, double aside)
{
    const auto from = a.centre();
    const auto to = b.centre();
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
        const auto* node = context.state.node(id);
        occupied.push_back(rect.grown(-2));
        occupied.back().height += node != nullptr ? faultIconOverhang(*node) : 0;
    }
    for (const auto& [id, rect] : layout.clients) {
        occupied.push_back(rect.grown(-2));
        occupied.back().height += sides.contains(id) ? 15 : 0;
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
    if (to < from) {
        auto back = pathBetween(to, from);
        if (back) {
            std::ranges::reverse(back->points);
        }
        return back;
    }
    const auto* a = layout.find(from);
    const auto* b = layout.find(to);
    auto straight = a != nullptr && b != nullptr ? wireBetween(*a, *b, 0) : std::nullopt;
    if (!straight || layout.nodes.size() > maxCardsToAvoid) {
        return straight;
    }
    const auto picture = Rect{0, 0, context.options.width, context.options.height}.grown(-10);
    const auto isFree = [&](const LinkPath& tried) {
        for (std::size_t i = 1; i < tried.points.size(); ++i) {
            const auto blocks = [&](const auto& card) {
                return card.first != from && card.first != to
                    && passesThrough(tried.points[i - 1], tried.points[i], card.second.grown(1));
            };
            if (!picture.contains(tried.points[i]) || std::ranges::any_of(layout.nodes, blocks)
                || (layout.sharedClientCount == 0 && std::ranges::any_of(layout.clients, blocks))) {
                return false;
            }
        }
        return true;
    };
    if (isClient(to) || layoutOf(context.about) == node::Layout::Tiers) {
        auto across = wireAcrossTiers(*a, *b, isWideStage(context.options));
        if (across && isFree(*across)) {
            return across;
        }
    }
    if (isFree(*straight)) {
        return straight;
    }
    for (const double aside : {12, -12, 24, -24, 38, -38, 54, -54, 72, -72, 96, -96}) {
        if (auto bent = wireBetween(*a, *b, aside); isFree(*bent)) {
            return bent;
        }
    }
    return straight;
}

bool LinkCanvas::tryReserve(const Rect& rect)
{
    const auto& options = context.options;
    const bool isFree = rect.x >= 0 && rect.y >= 0 && rect.x + rect.width <= options.width
        && rect.y + rect.height <= options.height
        && std::ranges::none_of(occupied, [inner = rect.grown(-0.01)](const Rect& other) {
                            return other.overlaps(inner);
                        });
    if (isFree) {
        occupied.push_back(rect);
    }
    return isFree;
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

} // namespace lightcone::render

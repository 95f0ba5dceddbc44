#include "engine/render/topology/topology_canvas.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>
#include <tuple>
#include <vector>

// The groups that a lesson draws around nodes, such as two quorums that overlap.
namespace lightcone::render {

namespace {

struct NodeGroup
{
    const Gauge* gauge = nullptr; ///< the gauge of the first node, for the text and the colour
    std::vector<Rect> cards{};
};

/// Returns the convex hull of the cards, `margin` away from them and with round corners.
std::vector<Point> hullAround(const std::vector<Rect>& cards, double margin)
{
    constexpr int directions = 24;
    constexpr double cornerRadius = 8;
    std::vector<Point> points;
    for (const auto& card : cards) {
        const auto inner = card.grown(-cornerRadius);
        for (int step = 0; step < directions; ++step) {
            const double angle = 2 * std::numbers::pi * (step + 0.5) / directions;
            const Point way{std::cos(angle), std::sin(angle)};
            points.push_back(
                {inner.x + (way.x > 0 ? inner.width : 0) + way.x * (cornerRadius + margin),
                 inner.y + (way.y > 0 ? inner.height : 0) + way.y * (cornerRadius + margin)});
        }
    }
    // Andrew's monotone chain: one half of the hull from left to right, the other on the way back.
    std::ranges::sort(points, {}, [](Point point) { return std::tuple(point.x, point.y); });
    const auto turnsClockwise = [](Point a, Point b, Point c) {
        return (b.x - a.x) * (c.y - a.y) > (b.y - a.y) * (c.x - a.x);
    };
    std::vector<Point> hull;
    for (int half = 0; half < 2; ++half) {
        const auto first = hull.size();
        for (const auto point : points) {
            while (hull.size() >= first + 2
                   && !turnsClockwise(hull[hull.size() - 2], hull.back(), point)) {
                hull.pop_back();
            }
            hull.push_back(point);
        }
        hull.pop_back();
        std::ranges::reverse(points);
    }
    return hull;
}

/// Returns true if the clockwise hull contains the point.
bool hullContains(const std::vector<Point>& hull, Point point)
{
    for (std::size_t i = 0; i < hull.size(); ++i) {
        const auto a = hull[i];
        const auto b = hull[(i + 1) % hull.size()];
        if ((b.x - a.x) * (point.y - a.y) < (b.y - a.y) * (point.x - a.x)) {
            return false;
        }
    }
    return true;
}

/// Returns one area for all cards of the group. If that area would enclose another node, returns a
/// separate area for each card.
std::vector<std::vector<Rect>> areasOf(const NodeGroup& group, const TopologyLayout& layout)
{
    const auto hull = hullAround(group.cards, 0);
    if (std::ranges::none_of(layout.nodes, [&](const auto& each) {
            return !std::ranges::contains(group.cards, each.second)
                && hullContains(hull, each.second.centre());
        })) {
        return {group.cards};
    }
    std::vector<std::vector<Rect>> areas;
    areas.reserve(group.cards.size());
    for (const auto& card : group.cards) {
        areas.push_back({card});
    }
    return areas;
}

/// Draws the group's name between the cards of an area, or as near as there is room.
void drawGroupTag(Drawing& tags, LinkCanvas& wiring, const Gauge& gauge,
                  const std::vector<Rect>& cards)
{
    Point middle;
    for (const auto& card : cards) {
        middle.x += card.centre().x / static_cast<double>(cards.size());
        middle.y += card.centre().y / static_cast<double>(cards.size());
    }
    TextItem text{{}, gauge.text, ColorRole::Panel, 11, Typeface::UiBold, Align::Centre};
    const double width = textBounds(wiring.context.measure, text).width + 14;
    if (const auto tag = wiring.reserveNear(middle, width, 17, 90)) {
        text.at = {tag->centre().x, tag->centre().y + 0.35 * text.size};
        tags.add(RectItem{*tag, 8.5, {gauge.color}});
        tags.add(std::move(text));
    }
}

} // namespace

Drawing drawGroups(LinkCanvas& wiring)
{
    std::map<std::size_t, NodeGroup> groupByLine;
    for (const auto& gauge : wiring.context.options.gauges) {
        const auto* card = wiring.layout.find(gauge.node);
        if (gauge.kind == GaugeKind::Group && card != nullptr) {
            groupByLine.try_emplace(gauge.line, NodeGroup{&gauge})
                .first->second.cards.push_back(*card);
        }
    }
    Drawing tags;
    // The margins differ, so that both outlines are visible around a card that two groups share.
    double margin = 6;
    for (const auto& [line, group] : groupByLine) {
        const auto color = group.gauge->color;
        for (const auto& cards : areasOf(group, wiring.layout)) {
            wiring.drawing.add(
                PathItem{hullAround(cards, margin), {color, 1.6}, true, {color, 0.13}, true});
            if (!group.gauge->text.empty()) {
                drawGroupTag(tags, wiring, *group.gauge, cards);
            }
        }
        margin += 4;
    }
    return tags;
}

} // namespace lightcone::render

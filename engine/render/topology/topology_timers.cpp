#include "engine/render/topology/topology_canvas.h"
#include "engine/render/topology/topology_pill.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace lightcone::render {
namespace {

/// Returns the outline of a rounded rectangle, clockwise from the middle of its top edge.
std::vector<Point> roundedOutline(const Rect& rect, double radius)
{
    const int steps = static_cast<int>(radius / 4) + 1;
    const auto inner = rect.grown(-radius);
    std::vector<Point> points{{rect.centre().x, rect.y}};
    for (int corner = 0; corner < 4; ++corner) {
        const Point centre{inner.x + (corner < 2 ? inner.width : 0),
                           inner.y + (corner == 1 || corner == 2 ? inner.height : 0)};
        for (int step = 0; step <= steps; ++step) {
            const double angle = std::numbers::pi / 2 * (corner + 1.0 * step / steps);
            points.push_back(
                {centre.x + radius * std::sin(angle), centre.y - radius * std::cos(angle)});
        }
    }
    points.push_back(points.front());
    return points;
}

/// Returns the first part of a path, with that share of its length.
std::vector<Point> firstShareOf(const std::vector<Point>& points, double share)
{
    double left = LinkPath{points}.length() * share;
    std::vector<Point> part{points.front()};
    for (std::size_t i = 1; i < points.size() && left > 0; ++i) {
        const double length =
            std::hypot(points[i].x - points[i - 1].x, points[i].y - points[i - 1].y);
        part.push_back(length <= left ? points[i]
                                      : interpolate(points[i - 1], points[i], left / length));
        left -= length;
    }
    return part;
}

/// Returns the share of the timer's duration that remains. The share changes in steps of about a
/// pixel, so that most frames need not repaint the ring.
double remainingShareOf(const trace::ArmedTimer& timer, Instant now)
{
    constexpr double steps = 240;
    const auto whole = static_cast<double>((timer.due - timer.armed).count());
    const auto gone = static_cast<double>((now - timer.armed).count());
    return whole > 0 ? std::ceil(std::clamp(1 - gone / whole, 0.0, 1.0) * steps) / steps : 0;
}

/// Returns the choice that a node shows: the timer of its ring, or else its first timer with a
/// number.
const ChoiceMark* timerChoiceOf(const TopologyOptions& options, NodeId node,
                                const trace::ArmedTimer* ring)
{
    const ChoiceMark* found = nullptr;
    for (const auto& choice : options.choices) {
        if (choice.message || choice.node != node) {
            continue;
        }
        if (ring != nullptr ? choice.timer == ring->name : choice.number > 0) {
            return &choice;
        }
        found = found == nullptr && choice.number > 0 ? &choice : found;
    }
    return found;
}

Point centreOfTimerNumber(const TopologyLayout& layout, NodeId node)
{
    const auto& card = *layout.find(node);
    const double inset = layout.isDisc(node) ? card.width / 12 : 0;
    return {card.x + card.width - inset, card.y + inset - 1};
}

void drawTimerRing(LinkCanvas& canvas, const ShownMember& member, const ChoiceMark* choice)
{
    const auto node = member.node.id;
    const auto ring = canvas.layout.find(node)->grown(timerRingGap);
    const double radius = cornerRadiusOf(canvas.layout, node) + timerRingGap;
    const double share = remainingShareOf(*member.texts.timer, canvas.context.options.now);
    const auto& highlights = canvas.context.highlights;
    const bool isSelected = choice != nullptr && choice->isSelected;
    const double width = canvas.layout.isDisc(node) ? 3 : 2.2; // a card's ring is much longer
    const Stroke stroke{ColorRole::Cursor, width + (isSelected ? 1.5 : 0), Dash::Solid,
                        highlights.isActive() && !highlights.hasNode(node) ? 0.55 : 1};
    auto& drawing = canvas.drawing;
    HitTarget target{HitTarget::Kind::Node, {}, node};
    if (choice != nullptr) {
        // The whole ring takes the click, however little of the timer remains.
        drawing.add(PathItem{roundedOutline(ring, radius),
                             {ColorRole::Cursor, stroke.width, Dash::Solid, 0.18}},
                    {HitTarget::Kind::Choice, {}, node, {}, choice->index});
        target = {};
    }
    if (canvas.layout.isDisc(node)) {
        drawing.add(ArcItem{ring.centre(), radius, 0, 360 * share, stroke}, target);
    } else {
        drawing.add(PathItem{firstShareOf(roundedOutline(ring, radius), share), stroke}, target);
    }
    drawing.assignKeys(drawing.items.size() - 1, "timer of " + std::to_string(node.value));
}

} // namespace

void reserveTimerNumbers(LinkCanvas& canvas)
{
    for (const auto& [node, card] : canvas.layout.nodes) {
        if (timerChoiceOf(canvas.context.options, node, nullptr) != nullptr) {
            const auto centre = centreOfTimerNumber(canvas.layout, node);
            canvas.occupied.push_back(Rect{centre.x, centre.y}.grown(numberedDotRadius));
        }
    }
}

void drawTimers(LinkCanvas& canvas, std::span<const ShownMember> members)
{
    const auto& options = canvas.context.options;
    if (!stagingOf(options.vocabulary).shows("timers")) {
        return;
    }
    for (const auto& member : members) {
        const auto node = member.node.id;
        const auto* timer = member.texts.timer;
        if (canvas.layout.folded.contains(node)) {
            continue;
        }
        const auto* choice = timerChoiceOf(options, node, timer);
        if (timer != nullptr) {
            drawTimerRing(canvas, member,
                          choice != nullptr && choice->timer == timer->name ? choice : nullptr);
        }
        if (choice != nullptr && choice->number > 0) {
            const HitTarget target{HitTarget::Kind::Choice, {}, node, {}, choice->index};
            const auto [disc, digit] =
                numberedDot(centreOfTimerNumber(canvas.layout, node), choice->number,
                            ColorRole::Cursor, !choice->isSelected);
            canvas.drawing.add(disc, target);
            canvas.drawing.add(digit, target);
        }
    }
}

} // namespace lightcone::render

#include "engine/render/drawing/drawing.h"

#include "engine/core/hash.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <limits>

namespace lightcone::render {

ColorRole colorOf(describe::Tone tone)
{
    switch (tone) {
    case describe::Tone::Neutral:
        return ColorRole::Muted;
    case describe::Tone::Calm:
        return ColorRole::Calm;
    case describe::Tone::Strong:
        return ColorRole::Strong;
    case describe::Tone::Busy:
        return ColorRole::Busy;
    case describe::Tone::Good:
        return ColorRole::Good;
    case describe::Tone::Bad:
        return ColorRole::Bad;
    }
    return ColorRole::Muted;
}

ColorRole termColor(std::uint64_t epoch)
{
    constexpr std::array colors{ColorRole::Owner7, ColorRole::Calm,   ColorRole::Strong,
                                ColorRole::Busy,   ColorRole::Owner3, ColorRole::Owner4,
                                ColorRole::Owner5};
    return colors[epoch % colors.size()];
}

bool Rect::contains(Point point) const
{
    return point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height;
}

bool Rect::overlaps(const Rect& other) const
{
    return x < other.x + other.width && other.x < x + width && y < other.y + other.height
        && other.y < y + height;
}

Rect Rect::grown(double by) const
{
    return {x - by, y - by, width + 2 * by, height + 2 * by};
}

namespace {

constexpr double nowhere = std::numeric_limits<double>::infinity();

double distance(Point a, Point b)
{
    return std::hypot(a.x - b.x, a.y - b.y);
}

double toSegment(Point point, Point from, Point to)
{
    const double dx = to.x - from.x;
    const double dy = to.y - from.y;
    const double length = dx * dx + dy * dy;
    if (length == 0) {
        return distance(point, from);
    }
    const double along = ((point.x - from.x) * dx + (point.y - from.y) * dy) / length;
    const double share = std::clamp(along, 0.0, 1.0);
    return distance(point, {from.x + share * dx, from.y + share * dy});
}

double toRect(Point point, const Rect& rect)
{
    const double dx = std::max({rect.x - point.x, 0.0, point.x - rect.x - rect.width});
    const double dy = std::max({rect.y - point.y, 0.0, point.y - rect.y - rect.height});
    return std::hypot(dx, dy);
}

/// Computes the distance from a point to a shape. The distance is 0 inside the shape.
struct DistanceVisitor
{
    Point point;

    double operator()(const LineItem& line) const
    {
        return std::max(0.0, toSegment(point, line.from, line.to) - line.stroke.width / 2);
    }

    double operator()(const PathItem& path) const
    {
        double nearest = path.points.size() == 1 ? distance(point, path.points[0]) : nowhere;
        for (std::size_t i = 1; i < path.points.size(); ++i) {
            nearest = std::min(nearest, toSegment(point, path.points[i - 1], path.points[i]));
        }
        if (path.closed && path.points.size() > 2) {
            nearest = std::min(nearest, toSegment(point, path.points.back(), path.points[0]));
        }
        return std::max(0.0, nearest - path.stroke.width / 2);
    }

    double operator()(const RectItem& rect) const { return toRect(point, rect.rect); }

    double operator()(const EllipseItem& ellipse) const
    {
        if (ellipse.rx <= 0 || ellipse.ry <= 0) {
            return distance(point, ellipse.centre);
        }
        const double away = std::hypot((point.x - ellipse.centre.x) / ellipse.rx,
                                       (point.y - ellipse.centre.y) / ellipse.ry);
        return std::max(0.0, (away - 1) * std::min(ellipse.rx, ellipse.ry));
    }

    double operator()(const ArcItem& arc) const
    {
        return std::max(0.0, distance(point, arc.centre) - arc.radius - arc.stroke.width / 2);
    }

    double operator()(const TextItem& text) const
    {
        const double width = 0.56 * text.size * static_cast<double>(text.text.size());
        double left = text.at.x;
        if (text.align != Align::Left) {
            left -= text.align == Align::Centre ? width / 2 : width;
        }
        return toRect(point, {left, text.at.y - text.size, width, text.size * 1.3});
    }

    double operator()(const IconItem& mark) const
    {
        return std::max(0.0, distance(point, mark.centre) - mark.size / 2);
    }
};

/// Enlarges and moves one shape.
struct EnlargeVisitor
{
    double factor;
    Point offset;

    void operator()(Point& point) const
    {
        point = {point.x * factor + offset.x, point.y * factor + offset.y};
    }
    void operator()(Stroke& stroke) const { stroke.width *= factor; }
    void operator()(LineItem& line) const
    {
        (*this)(line.from);
        (*this)(line.to);
        (*this)(line.stroke);
    }
    void operator()(PathItem& path) const
    {
        for (auto& point : path.points) {
            (*this)(point);
        }
        (*this)(path.stroke);
    }
    void operator()(RectItem& item) const
    {
        Point corner{item.rect.x, item.rect.y};
        (*this)(corner);
        item.rect = {corner.x, corner.y, item.rect.width * factor, item.rect.height * factor};
        item.radius *= factor;
        (*this)(item.stroke);
    }
    void operator()(EllipseItem& ellipse) const
    {
        (*this)(ellipse.centre);
        ellipse.rx *= factor;
        ellipse.ry *= factor;
        (*this)(ellipse.stroke);
    }
    void operator()(ArcItem& arc) const
    {
        (*this)(arc.centre);
        arc.radius *= factor;
        (*this)(arc.stroke);
    }
    void operator()(TextItem& text) const
    {
        (*this)(text.at);
        text.size *= factor;
    }
    void operator()(IconItem& mark) const
    {
        (*this)(mark.centre);
        mark.size *= factor;
    }
};

} // namespace

void Drawing::assignKeys(std::size_t first, std::string_view name)
{
    Hasher hasher;
    hasher.add(name);
    for (auto i = first; i < items.size(); ++i) {
        hasher.add(i - first);
        items[i].key = hasher.value() | 1U;
    }
}

void Drawing::addDrawing(Drawing other, Point offset)
{
    other.enlarge(1, offset);
    std::ranges::move(other.items, std::back_inserter(items));
}

void Drawing::enlarge(double factor, Point offset)
{
    if (factor == 1 && offset.x == 0 && offset.y == 0) {
        return;
    }
    const EnlargeVisitor enlarge{factor, offset};
    for (auto& item : items) {
        std::visit(enlarge, item.shape);
    }
}

HitTarget Drawing::hitTest(Point point, double slack) const
{
    HitTarget nearest;
    double best = nowhere;
    for (auto item = items.rbegin(); item != items.rend(); ++item) {
        if (item->hitTarget.kind == HitTarget::Kind::None) {
            continue;
        }
        const double away = std::visit(DistanceVisitor{point}, item->shape);
        const bool area = !std::holds_alternative<LineItem>(item->shape)
            && !std::holds_alternative<PathItem>(item->shape);
        if (away == 0 && area) {
            // A near miss of an item on top wins over a direct hit of an item below.
            return best <= slack ? nearest : item->hitTarget;
        }
        if (away <= slack && away < best) {
            best = away;
            nearest = item->hitTarget;
        }
    }
    return nearest;
}

} // namespace lightcone::render

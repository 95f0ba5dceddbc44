#include "views/common/theme/damage.h"

#include <QPolygonF>

#include <algorithm>
#include <cmath>

namespace lightcone::common::theme {
namespace {

/// Bounds are clipped to this rectangle, because a timeline can have coordinates that overflow an
/// int.
constexpr QRectF anyScreen(0, 0, 32000, 32000);

QRectF widened(const QRectF& box, double by)
{
    return box.normalized().adjusted(-by, -by, by, by);
}

QRectF squareAround(render::Point centre, double reach)
{
    return widened({centre.x, centre.y, 0, 0}, reach);
}

struct ShapeBounds
{
    QRectF operator()(const render::LineItem& line) const
    {
        constexpr double arrowhead = 3;
        return widened({QPointF(line.from.x, line.from.y), QPointF(line.to.x, line.to.y)},
                       line.stroke.width + arrowhead);
    }
    QRectF operator()(const render::PathItem& path) const
    {
        QPolygonF points;
        for (const auto& point : path.points) {
            points.append(QPointF(point.x, point.y));
        }
        return widened(points.boundingRect(), path.stroke.width);
    }
    QRectF operator()(const render::RectItem& item) const
    {
        const auto& rect = item.rect;
        return widened({rect.x, rect.y, rect.width, rect.height}, item.stroke.width);
    }
    QRectF operator()(const render::EllipseItem& disc) const
    {
        return squareAround(disc.centre, std::max(disc.rx, disc.ry) + disc.stroke.width);
    }
    QRectF operator()(const render::ArcItem& arc) const
    {
        return squareAround(arc.centre, arc.radius + arc.stroke.width);
    }
    QRectF operator()(const render::TextItem& text) const
    {
        // Estimate the width, because measuring the text would cost as much as the partial repaint
        // saves. A glyph is at most 1.1 em wide per byte.
        const double width = 1.1 * text.size * static_cast<double>(text.text.size());
        const double left = text.align == render::Align::Left ? 0
            : text.align == render::Align::Centre             ? width / 2
                                                              : width;
        return widened({text.at.x - left, text.at.y - text.size, width, text.size}, text.size / 2);
    }
    QRectF operator()(const render::IconItem& mark) const
    {
        return squareAround(mark.centre, mark.size / 2 + 2);
    }
};

} // namespace

QRect boundsOf(const render::Shape& shape)
{
    constexpr double antialiasing = 2; // a margin for antialiasing and pixel rounding
    return widened(std::visit(ShapeBounds{}, shape), antialiasing)
        .intersected(anyScreen)
        .toAlignedRect();
}

QRegion damageBetween(const render::Drawing& before, const render::Drawing& after)
{
    // With more changed items than this, clipping costs more than a full repaint.
    constexpr std::ptrdiff_t maxChanges = 128;
    const auto all = anyScreen.toRect();
    if (before.width != after.width || before.height != after.height) {
        return all;
    }
    // Equal items are matched in drawing order, because that order decides which item is on top.
    std::vector<QRect> changed;
    auto old = before.items.begin();
    const auto dropUpTo = [&](auto end) {
        for (; old != end; ++old) {
            changed.push_back(boundsOf(old->shape));
        }
    };
    for (const auto& item : after.items) {
        const auto end = old + std::min(maxChanges, before.items.end() - old);
        const auto match = std::find_if(old, end, [&](const render::DrawingItem& each) {
            return each.dimmed == item.dimmed && each.shape == item.shape;
        });
        if (match == end) {
            changed.push_back(boundsOf(item.shape));
        } else {
            dropUpTo(match);
            ++old;
        }
        if (std::ssize(changed) > maxChanges) {
            return all;
        }
    }
    if (before.items.end() - old > maxChanges) {
        return all;
    }
    dropUpTo(before.items.end());
    QRegion region;
    for (const auto& box : changed) {
        region += box;
    }
    return region;
}

} // namespace lightcone::common::theme

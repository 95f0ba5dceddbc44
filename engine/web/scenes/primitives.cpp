#include "engine/web/scenes/primitives.h"

#include "engine/render/drawing/icons.h"

#include <algorithm>
#include <cmath>

namespace lightcone::web {

namespace {

struct PrimitiveList
{
    std::vector<Primitive> all;

    template <class Area>
    void addArea(std::string_view tag, std::vector<double> place, const Area& item, bool stroked)
    {
        all.push_back({tag, std::move(place), item.filled ? std::optional(item.fill) : std::nullopt,
                       stroked ? std::optional(item.stroke) : std::nullopt});
    }

    void operator()(const render::LineItem& line)
    {
        auto end = line.to;
        const double length = std::hypot(end.x - line.from.x, end.y - line.from.y);
        if (line.arrow && length >= 2) {
            const render::Point along{(end.x - line.from.x) / length,
                                      (end.y - line.from.y) / length};
            const double reach = std::min(8 + line.stroke.width, length);
            const double half = 2.4 + line.stroke.width / 2;
            end = {end.x - along.x * reach, end.y - along.y * reach};
            all.push_back(
                {"polygon",
                 {line.to.x, line.to.y, end.x - along.y * half, end.y + along.x * half,
                  end.x + along.y * half, end.y - along.x * half},
                 render::Fill{line.stroke.color, std::min(1.0, line.stroke.opacity + 0.1)}});
        }
        all.push_back({"line", {line.from.x, line.from.y, end.x, end.y}, {}, line.stroke});
    }

    void operator()(const render::PathItem& path)
    {
        std::vector<double> points;
        for (const auto& point : path.points) {
            points.insert(points.end(), {point.x, point.y});
        }
        addArea(path.closed ? "polygon" : "polyline", std::move(points), path,
                path.stroke.width > 0);
    }

    void operator()(const render::RectItem& item)
    {
        const double width = std::max(item.rect.width, 0.0);
        const double height = std::max(item.rect.height, 0.0);
        const double radius = std::clamp(item.radius, 0.0, std::min(width, height) / 2);
        addArea("rect", {item.rect.x, item.rect.y, width, height, radius}, item, item.stroked);
    }

    void operator()(const render::EllipseItem& item)
    {
        addArea("ellipse",
                {item.centre.x, item.centre.y, std::max(item.rx, 0.0), std::max(item.ry, 0.0)},
                item, item.stroked);
    }

    void operator()(const render::ArcItem& arc)
    {
        const double sweep = std::clamp(arc.sweep, -359.5, 359.5);
        all.push_back({"path",
                       {arc.centre.x, arc.centre.y, std::max(arc.radius, 0.0), arc.from, sweep},
                       {},
                       arc.stroke});
    }

    void operator()(const render::TextItem& text)
    {
        all.push_back(
            {"text", {text.at.x, text.at.y}, render::Fill{text.color, text.opacity}, {}, text});
    }

    void operator()(const render::IconItem& mark)
    {
        for (const auto& shape : shapesOf(mark)) {
            std::visit(*this, shape);
        }
    }
};

} // namespace

std::vector<Primitive> primitivesOf(const render::Shape& shape)
{
    PrimitiveList list;
    std::visit(list, shape);
    return std::move(list.all);
}

std::int64_t scaled(double value, double factor)
{
    return std::isfinite(value) ? std::llround(std::clamp(value, -1e6, 1e6) * factor) : 0;
}

} // namespace lightcone::web

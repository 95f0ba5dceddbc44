#include "engine/render/drawing/blend.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

namespace lightcone::render {

namespace {

using ItemsByKey = std::map<std::uint64_t, const DrawingItem*>;

ItemsByKey byKey(const Drawing& drawing)
{
    ItemsByKey items;
    for (const auto& item : drawing.items) {
        if (item.key != 0) {
            items.emplace(item.key, &item);
        }
    }
    return items;
}

/// Returns the reference point by which a shape's movement is measured.
struct AnchorVisitor
{
    Point operator()(const LineItem& line) const { return line.to; }
    Point operator()(const PathItem& path) const
    {
        return path.points.empty() ? Point{} : path.points.front();
    }
    Point operator()(const RectItem& rect) const { return rect.rect.centre(); }
    Point operator()(const TextItem& text) const { return text.at; }
    template <class Round>
    Point operator()(const Round& round) const
    {
        return round.centre;
    }
};

struct FadeVisitor
{
    double share;

    void operator()(LineItem& line) const { line.stroke.opacity *= share; }
    void operator()(ArcItem& arc) const { arc.stroke.opacity *= share; }
    void operator()(TextItem& text) const { text.opacity *= share; }
    /// Round to whole sizes, because painters cache one image per icon size.
    void operator()(IconItem& mark) const { mark.size = std::ceil(mark.size * share); }
    template <class Area>
    void operator()(Area& area) const
    {
        area.stroke.opacity *= share;
        area.fill.opacity *= share;
    }
};

/// Returns the new item, moved towards the old item's position by the fraction `back`.
DrawingItem glided(const DrawingItem& old, const DrawingItem& item, double back)
{
    const auto from = std::visit(AnchorVisitor{}, old.shape);
    const auto to = std::visit(AnchorVisitor{}, item.shape);
    Drawing one{0, 0, {item}};
    auto* rect = std::get_if<RectItem>(&one.items[0].shape);
    auto* line = std::get_if<LineItem>(&one.items[0].shape);
    const auto towards = [back](double& value, double goal) { value += (goal - value) * back; };
    if (const auto* oldRect = std::get_if<RectItem>(&old.shape);
        oldRect != nullptr && rect != nullptr) {
        towards(rect->rect.x, oldRect->rect.x);
        towards(rect->rect.y, oldRect->rect.y);
        towards(rect->rect.width, oldRect->rect.width);
        towards(rect->rect.height, oldRect->rect.height);
    } else if (const auto* oldLine = std::get_if<LineItem>(&old.shape);
               oldLine != nullptr && line != nullptr) {
        towards(line->from.x, oldLine->from.x);
        towards(line->from.y, oldLine->from.y);
        towards(line->to.x, oldLine->to.x);
        towards(line->to.y, oldLine->to.y);
    } else {
        one.enlarge(1, {(from.x - to.x) * back, (from.y - to.y) * back});
    }
    return std::move(one.items[0]);
}

} // namespace

bool needsAnimation(const Drawing& from, const Drawing& to)
{
    return !std::ranges::equal(byKey(from), byKey(to), [](const auto& a, const auto& b) {
        const auto one = std::visit(AnchorVisitor{}, a.second->shape);
        const auto other = std::visit(AnchorVisitor{}, b.second->shape);
        return a.first == b.first && std::abs(one.x - other.x) + std::abs(one.y - other.y) < 1;
    });
}

Drawing blend(const Drawing& from, const Drawing& to, double share)
{
    if (share >= 1) {
        return to;
    }
    // Items reach their positions in the first half of the animation, so that they can be read
    // while their glow is still visible.
    const double half = std::clamp(2 * share, 0.0, 1.0);
    const double eased = half * half * (3 - 2 * half);
    auto before = byKey(from);
    Drawing drawing{to.width, to.height, {}};
    for (const auto& item : to.items) {
        const auto old = before.extract(item.key);
        if (item.key == 0 || old) {
            drawing.items.push_back(old ? glided(*old.mapped(), item, 1 - eased) : item);
            continue;
        }
        std::visit(FadeVisitor{eased}, drawing.items.emplace_back(item).shape);
        const auto* cell = std::get_if<RectItem>(&item.shape);
        if (cell != nullptr && cell->stroked && item.hitTarget.kind == HitTarget::Kind::Cell) {
            drawing.add(RectItem{cell->rect.grown(1 + 3 * share),
                                 cell->radius + 2,
                                 {},
                                 false,
                                 {ColorRole::Cursor, 2.5, Dash::Solid, 1 - share},
                                 true});
        }
    }
    for (const auto& item : from.items) {
        if (eased < 1 && before.contains(item.key)) {
            auto& leaving = drawing.items.emplace_back(DrawingItem{item.shape});
            std::visit(FadeVisitor{1 - eased}, leaving.shape);
        }
    }
    return drawing;
}

} // namespace lightcone::render

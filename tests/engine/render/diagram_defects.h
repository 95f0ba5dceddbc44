#pragma once

#include "tests/support/layout_defects.h"

#include <cmath>
#include <map>
#include <set>

/// Finds the defects of a message diagram from its drawing alone, by sampling points on its lines.
namespace lightcone::render::diagram_test {

template <class Visit>
void forEachPointOn(const LineItem& line, Visit visit)
{
    const auto count =
        static_cast<int>(std::hypot(line.to.x - line.from.x, line.to.y - line.from.y)) + 1;
    for (int i = 0; i <= count; ++i) {
        const double share = static_cast<double>(i) / count;
        visit(Point{std::lerp(line.from.x, line.to.x, share),
                    std::lerp(line.from.y, line.to.y, share)});
    }
}

/// Returns the segments of each message's arrow, from its tail.
inline std::map<EventId, std::vector<LineItem>> arrowsOf(const Drawing& drawing)
{
    std::map<EventId, std::vector<LineItem>> arrows;
    for (const auto& item : drawing.items) {
        const auto* line = std::get_if<LineItem>(&item.shape);
        if (line != nullptr && item.hitTarget.kind == HitTarget::Kind::Message) {
            arrows[item.hitTarget.event].push_back(*line);
        }
    }
    return arrows;
}

struct Crossings
{
    std::size_t texts = 0;
    std::vector<std::string> crossed{};
    std::vector<std::string> overArrowheads{};
};

/// A lane's own line lies behind opaque boxes, and so crosses nothing.
inline Crossings crossingsOf(const Drawing& drawing, const TextMeasure& measure)
{
    Crossings found;
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text == nullptr || item.hitTarget.kind == HitTarget::Kind::Lane) {
            continue;
        }
        ++found.texts;
        const auto bounds = textBounds(measure, *text);
        bool isCrossed = false;
        for (const auto& other : drawing.items) {
            const auto* line = std::get_if<LineItem>(&other.shape);
            if (line == nullptr
                || (other.hitTarget.kind != HitTarget::Kind::Message && line->from.y == line->to.y
                    && line->stroke.width < 1.5)
                || line->to.x < bounds.x || line->from.x > bounds.x + bounds.width) {
                continue;
            }
            forEachPointOn(*line,
                           [&](Point point) { isCrossed = isCrossed || bounds.contains(point); });
            if (line->arrow && bounds.grown(2).contains(line->to)) {
                found.overArrowheads.push_back(text->text);
            }
        }
        if (isCrossed) {
            found.crossed.push_back(text->text);
        }
    }
    return found;
}

/// Returns the pairs of messages whose arrows run within a pixel of each other for 30 pixels.
inline std::vector<std::string> arrowsOnOneLine(const Drawing& drawing)
{
    constexpr int minLength = 30;
    const auto arrows = arrowsOf(drawing);
    const auto sharedLength = [](const LineItem& one, const LineItem& other) {
        const Point way{other.to.x - other.from.x, other.to.y - other.from.y};
        const double length = std::hypot(way.x, way.y);
        int shared = 0;
        if (length < minLength || one.to.x < other.from.x || other.to.x < one.from.x) {
            return shared;
        }
        bool endsApart = false;
        forEachPointOn(one, [&](Point point) {
            const Point offset{point.x - other.from.x, point.y - other.from.y};
            const double along = (offset.x * way.x + offset.y * way.y) / length;
            const double away = std::abs(offset.x * way.y - offset.y * way.x) / length;
            const bool isBeside = along >= 0 && along <= length;
            shared += isBeside && away < 1 ? 1 : 0;
            endsApart = endsApart || (isBeside && away > 2); // The lines only meet at a flat angle.
        });
        return endsApart ? 0 : shared;
    };
    std::vector<std::string> pairs;
    for (auto one = arrows.begin(); one != arrows.end(); ++one) {
        for (auto other = std::next(one); other != arrows.end(); ++other) {
            for (const auto& segment : one->second) {
                if (std::ranges::any_of(other->second, [&](const LineItem& each) {
                        return sharedLength(segment, each) >= minLength;
                    })) {
                    pairs.push_back(
                        fmt::format("#{} and #{}", one->first.value, other->first.value));
                }
            }
        }
    }
    return pairs;
}

} // namespace lightcone::render::diagram_test

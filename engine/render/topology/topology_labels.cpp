#include "engine/render/topology/topology_labels.h"

#include <algorithm>
#include <cmath>
#include <cstddef>

namespace lightcone::render {

namespace {

constexpr int rounds = 40;
constexpr double apart = 2; ///< between two labels

/// Returns the shortest offset that moves `label` out of `from`. `leaning` gives the direction if
/// both rectangles have the same centre.
Point separationOffset(const Rect& from, const Rect& label, double margin, Point leaning)
{
    const auto a = from.centre();
    const auto b = label.centre();
    const double x = (from.width + label.width) / 2 + margin - std::abs(b.x - a.x);
    const double y = (from.height + label.height) / 2 + margin - std::abs(b.y - a.y);
    if (x <= 0 || y <= 0) {
        return {};
    }
    const auto towards = [](double distance, double lean) {
        return std::abs(distance) > 0.5 ? std::copysign(1.0, distance) : lean < 0 ? -1.0 : 1.0;
    };
    return x < y ? Point{x * towards(b.x - a.x, leaning.x), 0}
                 : Point{0, y * towards(b.y - a.y, leaning.y)};
}

void move(Rect& rect, Point by, double share)
{
    rect.x += by.x * share;
    rect.y += by.y * share;
}

} // namespace

std::vector<Rect> resolveLabelOverlaps(const std::vector<MovingLabel>& labels,
                                       const std::vector<Rect>& occupied, double width,
                                       double height)
{
    std::vector<Rect> rects;
    for (const auto& label : labels) {
        rects.push_back({label.centre.x - label.width / 2, label.centre.y - label.height / 2,
                         label.width, label.height});
    }
    for (int round = 0; round < rounds; ++round) {
        bool moved = false;
        for (std::size_t i = 0; i < rects.size(); ++i) {
            for (auto j = i + 1; j < rects.size(); ++j) {
                const Point leaning{labels[j].goal.x - labels[i].goal.x,
                                    labels[j].goal.y - labels[i].goal.y};
                const auto out = separationOffset(rects[i], rects[j], apart, leaning);
                moved = moved || out.x != 0 || out.y != 0;
                move(rects[i], out, -0.5);
                move(rects[j], out, 0.5);
            }
        }
        for (std::size_t i = 0; i < rects.size(); ++i) {
            auto& rect = rects[i];
            for (const auto& other : occupied) {
                const auto centre = other.centre();
                const auto out = separationOffset(
                    other, rect, 0, {labels[i].goal.x - centre.x, labels[i].goal.y - centre.y});
                moved = moved || out.x != 0 || out.y != 0;
                move(rect, out, 1);
            }
            rect.x = std::clamp(rect.x, 0.0, std::max(0.0, width - rect.width));
            rect.y = std::clamp(rect.y, 0.0, std::max(0.0, height - rect.height));
        }
        if (!moved) {
            break;
        }
    }
    return rects;
}

} // namespace lightcone::render

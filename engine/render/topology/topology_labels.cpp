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

/// A part of a link beside which a label has room.
struct LabelTrack
{
    Point offset{}; ///< from the link to the label's centre
    double from = 0; ///< shares of the link
    double to = 0;
};

/// Adds the tracks on the side of the link that the unit vector `side` points to.
void addLabelTracks(std::vector<LabelTrack>& tracks, const LinkCanvas& canvas, const LinkPath& link,
                    Point side, double gap, const MovingLabel& label)
{
    constexpr int samples = 20;
    const double away = std::min((label.width / 2 + gap) / std::max(0.01, std::abs(side.x)),
                                 (label.height / 2 + gap) / std::max(0.01, std::abs(side.y)));
    const Point offset{side.x * away, side.y * away};
    bool wasFree = false;
    for (int sample = 0; sample <= samples; ++sample) {
        const double share = 1.0 * sample / samples;
        const auto at = link.at(share);
        const bool isFree =
            canvas.isFree({at.x + offset.x - label.width / 2, at.y + offset.y - label.height / 2,
                           label.width, label.height});
        if (isFree && wasFree) {
            tracks.back().to = share;
        } else if (isFree) {
            tracks.push_back({offset, share, share});
        }
        wasFree = isFree;
    }
}

} // namespace

MovingLabel labelBesideLink(const LinkCanvas& canvas, const LinkPath& link, double share,
                            double gap, double width, double height)
{
    const auto& options = canvas.context.options;
    MovingLabel label{link.at(share), link.points.back(), width, height};
    const auto middle = link.at(0.5);
    Point outer{-link.direction().y, link.direction().x};
    if (outer.x * (middle.x - options.width / 2) + outer.y * (middle.y - options.height / 2) < 0) {
        outer = {-outer.x, -outer.y};
    }
    std::vector<LabelTrack> tracks;
    addLabelTracks(tracks, canvas, link, outer, gap, label);
    // The inner side has the other links, so a track there counts only half.
    const auto outerCount = std::ssize(tracks);
    addLabelTracks(tracks, canvas, link, {-outer.x, -outer.y}, gap, label);
    // In manual stepping, the dots stand still, so the nearest track is the best.
    const auto costOf = [&](const LabelTrack& track) {
        return !options.choices.empty()
            ? std::abs(std::clamp(share, track.from, track.to) - share)
            : (track.from - track.to) * (&track - tracks.data() < outerCount ? 1 : 0.5);
    };
    if (const auto best = std::ranges::min_element(tracks, {}, costOf); best != tracks.end()) {
        const auto at = link.at(std::clamp(share, best->from, best->to));
        label.centre = {at.x + best->offset.x, at.y + best->offset.y};
    }
    return label;
}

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

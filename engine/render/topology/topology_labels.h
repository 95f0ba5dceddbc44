#pragma once

#include "engine/render/topology/topology_canvas.h"

#include <vector>

namespace lightcone::render {

/// The label of a moving message: its ideal position, and its destination.
struct MovingLabel
{
    Point centre{};
    Point goal{}; ///< separates labels that start at the same position
    double width = 0;
    double height = 0;
};

/// Returns the label's place beside the link, next to a dot that has travelled that share of the
/// link. `gap` is the distance from the dot's centre. The label slides along the part of the link
/// beside which there is room, and waits at that part's ends, so that it never jumps.
MovingLabel labelBesideLink(const LinkCanvas&, const LinkPath&, double share, double gap,
                            double width, double height);

/// Pushes labels off each other and off the given rectangles, each by as little as possible. A
/// small move of the labels changes the result only a little, so that the eye can follow them.
/// Labels may still overlap if space is short.
std::vector<Rect> resolveLabelOverlaps(const std::vector<MovingLabel>&,
                                       const std::vector<Rect>& occupied, double width,
                                       double height);

} // namespace lightcone::render

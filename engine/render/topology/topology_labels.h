#pragma once

#include "engine/render/drawing/drawing.h"

#include <vector>

namespace lightcone::render {

/// A moving label: where it belongs, and where it goes.
struct MovingLabel
{
    Point centre{};
    Point goal{}; ///< tells labels apart that begin at the same place
    double width = 0;
    double height = 0;
};

/// Pushes labels off each other and off the obstacles, each by as little as possible. A small step
/// of the labels moves the result by a small step, too, so that the eye can follow them. Where the
/// room is too small, labels may still overlap.
std::vector<Rect> resolveLabelOverlaps(const std::vector<MovingLabel>&,
                                       const std::vector<Rect>& rootCauses, double width,
                                       double height);

} // namespace lightcone::render

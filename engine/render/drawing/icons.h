#pragma once

#include "engine/render/drawing/drawing.h"

#include <vector>

namespace lightcone::render {

/// Returns the lines, discs and polygons that make up an icon.
std::vector<Shape> shapesOf(const IconItem& mark);

} // namespace lightcone::render

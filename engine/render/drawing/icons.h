#pragma once

#include "engine/render/drawing/drawing.h"

#include <vector>

namespace lightcone::render {

/// The lines, discs and polygons of a symbol.
std::vector<Shape> shapesOf(const IconItem& mark);

} // namespace lightcone::render

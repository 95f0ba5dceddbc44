#pragma once

#include "engine/render/drawing/drawing.h"

namespace lightcone::render {

/// Whether an item with a key appears, disappears or moves from one drawing to the next.
bool needsAnimation(const Drawing& from, const Drawing& to);

/// The picture on the way from one drawing to the next; `share` goes from 0 to 1. Items with the
/// same key glide, new ones fade in, and old ones fade out. A new cell also glows. Items without a
/// key are those of `to`.
Drawing blend(const Drawing& from, const Drawing& to, double share);

} // namespace lightcone::render

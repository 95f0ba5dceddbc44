#pragma once

#include "engine/render/drawing/drawing.h"

namespace lightcone::render {

/// Returns true if an item with a key appears, disappears or moves between the two drawings.
bool needsAnimation(const Drawing& from, const Drawing& to);

/// Returns an animation frame between two drawings; `share` goes from 0 to 1. Items with the same
/// key glide, new items fade in, and old items fade out. A new cell also glows. Items without a key
/// are taken from `to`.
Drawing blend(const Drawing& from, const Drawing& to, double share);

} // namespace lightcone::render

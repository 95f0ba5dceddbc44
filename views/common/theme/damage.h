#pragma once

#include "engine/render/drawing/drawing.h"

#include <QRegion>

/// Most frames of a playing run change few items. Only their pixels need to be painted again.
namespace lightcone::common::theme {

/// Returns a region that contains all pixels in which two drawings differ. If many items differ,
/// the region is the whole area.
QRegion damageBetween(const render::Drawing& before, const render::Drawing& after);

/// Returns a rectangle that contains all pixels of the shape.
QRect boundsOf(const render::Shape& shape);

} // namespace lightcone::common::theme

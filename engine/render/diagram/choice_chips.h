#pragma once

#include "engine/render/diagram/diagram_layout.h"

namespace lightcone::render {

/// Places the choices of manual stepping on their lanes, within the geometry's width for choices
/// from `left` on. Each lane takes the longest kind of label with which all its choices fit. If the
/// shortest kind does not fit either, the last choices get no position.
std::vector<std::optional<PlacedStep>> placeChoiceChips(std::span<const DiagramChoice>,
                                                        const DiagramGeometry&, double left,
                                                        const TextMeasure&);

} // namespace lightcone::render

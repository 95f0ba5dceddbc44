#pragma once

#include "engine/render/drawing/gauge.h"
#include "engine/render/drawing/staging.h"

#include <span>

/// Draws a lesson's gauges: on the cards of nodes, and in a band below the pictures.
namespace lightcone::render {

/// The height of a gauge with type of normal size, including the gap below it.
constexpr double gaugeRowHeight = 29;

/// Draws a gauge into a row of that height.
void drawGauge(Drawing&, const Gauge&, const Rect& row, const HitTarget&, const TextMeasure&);

/// Zero if the staging has no gauges below its pictures.
double gaugeBandHeight(const Staging&);

/// The gauges that stand on no card, large and side by side.
Drawing drawGaugeBand(std::span<const Gauge>, const Staging&, double width, const TextMeasure&);

} // namespace lightcone::render

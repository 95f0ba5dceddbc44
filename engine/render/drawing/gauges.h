#pragma once

#include "engine/render/drawing/gauge.h"
#include "engine/render/drawing/staging.h"

#include <span>

/// Draws a lesson's gauges: on the cards of nodes, and in a band below the pictures.
namespace lightcone::render {

/// The height of a gauge at the normal font size, including the gap below the gauge.
constexpr double gaugeRowHeight = 29;

/// Draws a gauge into a row of gaugeRowHeight.
void drawGauge(Drawing&, const Gauge&, const Rect& row, const HitTarget&, const TextMeasure&);

/// Returns the height of the band below the pictures; zero if the staging has no gauges there.
double gaugeBandHeight(const Staging&);

/// Draws the gauges that belong to no node's card, large and side by side.
Drawing drawGaugeBand(std::span<const Gauge>, const Staging&, double width, const TextMeasure&);

} // namespace lightcone::render

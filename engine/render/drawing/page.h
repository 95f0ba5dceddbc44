#pragma once

#include "engine/render/drawing/drawing.h"

#include <string>

namespace lightcone::render {

/// The width of an A4 sheet in landscape, at 96 pixels per inch.
constexpr double pageWidth = 1120;
constexpr double pageMargin = 40;

/// Returns the drawing below a title and a line of small print, within margins. An empty title
/// leaves out both lines. A drawing that is a little too wide for the page is scaled down, and a
/// much wider one widens the page.
Drawing withTitle(Drawing, const std::string& title, const std::string& subtitle,
                  const TextMeasure&);

} // namespace lightcone::render

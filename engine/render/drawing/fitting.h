#pragma once

#include "engine/render/drawing/drawing.h"

#include <string>
#include <vector>

/// Functions that fit texts into a given width.
namespace lightcone::render {

/// Returns the text up to its first ", " or ": ", or the whole text if it has neither. A pair such
/// as "1: blue" stays whole.
std::string shortForm(const std::string& text);

/// Returns the text, shortened with … if it is wider than `room`; empty if nothing fits. This cuts
/// words, so it is the last resort, for users' long names and values.
std::string elideText(const TextMeasure&, const std::string& text, Typeface, double size,
                      double room);

/// Fits the item's text into the width `room`. Tries a slightly smaller font, then shortForm(),
/// then font sizes down to `minimum`, then leaving out the last words, and finally elideText().
TextItem fitText(const TextMeasure&, TextItem, double room, double minimum = 9.5);

/// Breaks a text into lines that fit the width `room`, at spaces and between Chinese characters.
std::vector<std::string> wrapText(const TextMeasure&, const std::string& text, Typeface,
                                  double size, double room);

/// Returns the rectangle that the letters of a text cover.
Rect textBounds(const TextMeasure&, const TextItem&);

} // namespace lightcone::render

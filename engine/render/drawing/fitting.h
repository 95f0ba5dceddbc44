#pragma once

#include "engine/render/drawing/drawing.h"

#include <string>
#include <vector>

/// Fits texts into the room that they have.
namespace lightcone::render {

/// The text up to its first ", " or ": "; all of it if it has none.
std::string shortForm(const std::string& text);

/// The text, shortened with … if it is too wide; empty if nothing fits. This cuts words, so it is
/// the last resort, for people's long names and values.
std::string elideText(const TextMeasure&, const std::string& text, Typeface, double size,
                      double room);

/// Makes the item's text fit: by its short form, else by type down to `least`, else by leaving out
/// its last words, else by fitted().
TextItem fitText(const TextMeasure&, TextItem, double room, double minimum = 9.5);

/// The lines of a text that is broken at spaces, and between Chinese characters, to fit the room.
std::vector<std::string> wrapText(const TextMeasure&, const std::string& text, Typeface,
                                  double size, double room);

/// What the letters of a text cover.
Rect textBounds(const TextMeasure&, const TextItem&);

} // namespace lightcone::render

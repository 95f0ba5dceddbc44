#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/palette.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// Returns the drawing as a standalone SVG 1.1 document with the palette's background. The title is
/// for screen readers.
std::string toSvg(const Drawing&, const Palette&, std::string_view title = {});

/// Returns the value of an SVG's `font-family`: the program's font, followed by fonts of similar
/// widths that Linux, Windows and macOS have.
std::string_view svgFontFamiliesOf(Typeface);

/// Measures texts in the fonts that the SVG names. Widths of non-ASCII characters are estimated.
class SvgMeasure final : public TextMeasure
{
public:
    [[nodiscard]] double width(const std::string& text, Typeface, double size) const override;
};

} // namespace lightcone::render

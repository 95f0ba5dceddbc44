#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/palette.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// The drawing as a standalone SVG 1.1 document with the palette's background. Screen readers read
/// the title.
std::string toSvg(const Drawing&, const Palette&, std::string_view title = {});

/// The widths of the fonts that the SVG names. Widths of non-ASCII characters are estimated.
class SvgMeasure final : public TextMeasure
{
public:
    [[nodiscard]] double width(const std::string& text, Typeface, double size) const override;
};

} // namespace lightcone::render

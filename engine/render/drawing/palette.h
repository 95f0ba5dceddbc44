#pragma once

#include "engine/core/error.h"
#include "engine/render/drawing/drawing.h"

#include <array>
#include <cstdint>
#include <string_view>

namespace lightcone::render {

enum class ColorScheme : std::uint8_t {
    Dark,
    Light,
    Paper, ///< the light scheme on white, for print
};

struct Rgb
{
    std::uint8_t red = 0;
    std::uint8_t green = 0;
    std::uint8_t blue = 0;
    friend bool operator==(const Rgb&, const Rgb&) = default;
};

/// The RGB value of each colour role, for output without a window.
struct Palette
{
    std::array<Rgb, colorRoleCount> colors{};

    [[nodiscard]] Rgb rgbOf(ColorRole color) const
    {
        return colors[static_cast<std::size_t>(color)];
    }

    /// Reads resources/theme/tokens.json. The error names a token that is missing or invalid.
    static Result<Palette> read(std::string_view tokens, ColorScheme shade);
};

} // namespace lightcone::render

#pragma once

#include "engine/core/error.h"
#include "engine/render/drawing/drawing.h"

#include <QByteArray>
#include <QColor>

#include <array>

namespace lightcone::common::theme {

enum class ColorScheme : std::uint8_t { Dark, Light };

/// The colours of one scheme, from resources/theme/tokens.json. No other code names colours.
class Palette
{
public:
    /// Reads one scheme from the JSON text. The error names a token that is missing or invalid.
    static Result<Palette> read(const QByteArray& json, ColorScheme shade);

    [[nodiscard]] QColor colorOf(render::ColorRole color) const;

    /// Returns the token of a colour role: "ground", "muted". Empty for the owner colours, which
    /// are stored as a list.
    [[nodiscard]] static QString tokenOf(render::ColorRole color);

private:
    std::array<QColor, render::colorRoleCount> m_colors{};
};

/// Blends `over` onto `under` with the opacity `share`.
QColor mix(const QColor& under, const QColor& over, double share);

/// The contrast ratio of two colours, from 1 to 21 (WCAG 2.1).
double contrast(const QColor& one, const QColor& other);

} // namespace lightcone::common::theme

#pragma once

#include "engine/render/drawing/drawing.h"

#include <optional>
#include <vector>

namespace lightcone::web {

/// The fraction of its opacity that a dimmed item keeps.
constexpr double dimmedShare = 0.22;

/// A shape that a page's script can paint with one call. Arrows and icons are broken down into such
/// shapes.
struct Primitive
{
    std::string_view tag; ///< as in SVG; "path" is an arc
    std::vector<double> coordinates{};
    std::optional<render::Fill> fill{};
    std::optional<render::Stroke> stroke{};
    std::optional<render::TextItem> text{};
};

std::vector<Primitive> primitivesOf(const render::Shape&);

/// Returns the value in units of 1/factor. Numbers far outside any picture are clamped.
std::int64_t scaled(double value, double factor);

} // namespace lightcone::web

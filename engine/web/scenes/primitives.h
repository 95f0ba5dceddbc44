#pragma once

#include "engine/render/drawing/drawing.h"

#include <optional>
#include <vector>

namespace lightcone::web {

/// The share of its opacity that a dimmed item keeps.
constexpr double dimmedShare = 0.22;

/// What a page's script can paint with one call. It has no arrows and no marks.
struct Primitive
{
    std::string_view tag; ///< as in SVG; "path" is an arc
    std::vector<double> coordinates{};
    std::optional<render::Fill> fill{};
    std::optional<render::Stroke> stroke{};
    std::optional<render::TextItem> text{};
};

std::vector<Primitive> primitivesOf(const render::Shape&);

/// The value in units of 1/factor. Numbers far outside any picture are clamped.
std::int64_t scaled(double value, double factor);

} // namespace lightcone::web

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
    std::vector<double> place{};
    std::optional<picture::Fill> fill{};
    std::optional<picture::Stroke> stroke{};
    std::optional<picture::TextItem> text{};
};

std::vector<Primitive> primitivesOf(const picture::Shape&);

/// The value in units of 1/factor. Numbers far outside any picture are clamped.
std::int64_t scaled(double value, double factor);

} // namespace lightcone::web

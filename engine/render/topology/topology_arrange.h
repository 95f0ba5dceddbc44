#pragma once

#include "engine/render/drawing/drawing.h"

#include <cstddef>
#include <optional>
#include <vector>

/// Geometry: where cards of a size stand in an area. The functions return nothing if they do not
/// fit.
namespace lightcone::render {

/// Width and height of a card.
struct CardExtent
{
    double width = 0;
    double height = 0;
};

using CardRects = std::vector<Rect>;

/// Clockwise from the top. No card stands at the bottom, where the lines of clients come in.
std::optional<CardRects> layOutOnRing(const Rect& area, CardExtent card, std::size_t count);

/// Cards that stand side by side.
struct CardRow
{
    std::size_t count = 0;
    double narrowest = 0; ///< its cards may shrink to this width
    bool isChain = false; ///< messages go from neighbour to neighbour, so they need room
};

/// Rows from top to bottom, with a gap of at least `between` before each; or columns from left to
/// right. A row that is too long takes several.
std::optional<CardRects> layOutInRows(const Rect& area, CardExtent card,
                                      const std::vector<CardRow>&, double between, bool asColumns);

/// The last resort, in which cards may overlap.
CardRects layOutInGrid(const Rect& area, CardExtent card, std::size_t count);

} // namespace lightcone::render

#pragma once

#include "engine/render/drawing/drawing.h"

#include <cstddef>
#include <optional>
#include <vector>

/// Functions that position cards of a given size in an area. They return nullopt if the cards do
/// not fit.
namespace lightcone::render {

/// Width and height of a card.
struct CardExtent
{
    double width = 0;
    double height = 0;
};

using CardRects = std::vector<Rect>;

/// Places the cards clockwise from the top. The bottom stays free for the clients' links.
std::optional<CardRects> layOutOnRing(const Rect& area, CardExtent card, std::size_t count);

/// Cards that stand side by side.
struct CardRow
{
    std::size_t count = 0;
    double narrowest = 0; ///< the min width to which the row's cards may shrink
    bool isChain = false; ///< true if neighbours exchange messages, and so need wider gaps
};

/// Places the rows from top to bottom, with a gap of at least `between` before each. With
/// `asColumns`, places columns from left to right instead. A row that is too long wraps.
std::optional<CardRects> layOutInRows(const Rect& area, CardExtent card,
                                      const std::vector<CardRow>&, double between, bool asColumns);

/// Places the cards in a grid. This is the last resort, and the cards may overlap.
CardRects layOutInGrid(const Rect& area, CardExtent card, std::size_t count);

} // namespace lightcone::render

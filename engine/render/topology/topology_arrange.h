#pragma once

#include "engine/render/topology/topology.h"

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

/// Discs on a ring, each with a caption.
struct CaptionedDiscs
{
    CardRects discs{};
    std::vector<NodeCaption> captions{};
    double shortestLink = 0;
    std::size_t crossings = 0; ///< how often a link crosses a caption

    /// Rates the arrangement: links up to the length `apart` count for it, and crossings against
    /// it.
    [[nodiscard]] double rating(double apart) const;
};

/// Places discs like layOutOnRing(), and each caption where the fewest links cross it. The captions
/// stand above and below the ring if the links then have the length `apart`, and otherwise wherever
/// the rating is best.
std::optional<CaptionedDiscs> layOutDiscs(const Rect& area, double diameter, CardExtent caption,
                                          std::size_t count, double apart);

/// Returns the smallest distance between two cards or discs.
double shortestGapOf(const CardRects&, bool areDiscs);

/// Cards that stand side by side.
struct CardRow
{
    std::size_t count = 0;
    double narrowest = 0; ///< the min width to which the row's cards may shrink
    bool isChain = false; ///< true if neighbours exchange messages, and so need wider gaps
};

enum class RowDirection : std::uint8_t {
    DownFromClients, ///< from top to bottom, with a gap for the clients' links above the first row
    DownBesideClients, ///< from top to bottom, over the whole height
    Rightwards, ///< as columns, with a gap for the clients' links before the first column
};

/// Places the rows with gaps of at least `between`. A row that is too long wraps.
std::optional<CardRects> layOutInRows(const Rect& area, CardExtent card,
                                      const std::vector<CardRow>&, double between, RowDirection);

/// Places the cards in a grid. This is the last resort, and the cards may overlap.
CardRects layOutInGrid(const Rect& area, CardExtent card, std::size_t count);

} // namespace lightcone::render

#pragma once

#include "engine/picture/timeline/timeline_frame.h"
#include "engine/picture/topology/topology_card.h"

#include <optional>
#include <utility>
#include <vector>

namespace lightcone::picture {

/// The part of the line between two cards' centres that lies outside both cards, which are enlarged
/// by a margin; nothing if they are too close.
std::optional<std::pair<Point, Point>> between(const Rect& a, const Rect& b, double marginX = 0,
                                               double marginY = 0);

/// The point at that share of the way, from 0 to 1.
Point along(Point from, Point to, double share);

/// The context for drawing links and messages between the cards.
struct Wiring
{
    Drawing& drawing;
    const CardContext& context;
    const TopologyLayout& layout;
    const trace::Trace* trace; ///< may be nullptr
    LabelSpace space{}; ///< cards, and the labels that have a place
    std::vector<Rect> obstacles{}; ///< the same as a list

    Wiring(Drawing&, const CardContext&, const TopologyLayout&, const trace::Trace*);

    /// Clients that share a card also share their links: the first one stands for all.
    [[nodiscard]] NodeId standIn(NodeId) const;

    /// Reserves the rectangle if it is inside the picture and overlaps no card or label. Returns
    /// whether it did.
    bool take(const Rect&);
    void block(const Rect&);
};

/// Draws the links, and how they are cut or changed.
void drawLinks(Wiring&);

/// Draws the messages that were lost a moment ago: they fall out of the picture.
void drawLost(Wiring&);

/// Draws the messages under way: with their names if a link has a few, otherwise as dots.
void drawFlights(Wiring&);

} // namespace lightcone::picture

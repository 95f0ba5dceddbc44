#pragma once

#include "engine/render/topology/topology_clients.h"

#include <map>
#include <optional>
#include <vector>

namespace lightcone::render {

/// The way from the border of one card to that of another.
struct LinkPath
{
    std::vector<Point> points; ///< two if it is straight

    /// The point at that share of the way, from 0 to 1.
    [[nodiscard]] Point at(double share) const;
    [[nodiscard]] double length() const; ///< at least 1
    [[nodiscard]] Point direction() const; ///< from its start to its end, with length 1
};

/// The point at that share of the way, from 0 to 1.
Point interpolate(Point from, Point to, double share);

/// Whether the line between two points touches the rectangle.
bool passesThrough(Point from, Point to, const Rect&);

/// The context for drawing links and messages between the cards.
struct LinkCanvas
{
    Drawing& drawing;
    const CardContext& context;
    const TopologyLayout& layout;
    const trace::Trace* trace; ///< may be nullptr
    SideByNode sides;
    std::vector<Rect> occupied{}; ///< cards, and the labels that have a place

    LinkCanvas(Drawing&, const CardContext&, const TopologyLayout&, const trace::Trace*);

    /// Nodes that share a card also share their links: the first one stands for all.
    [[nodiscard]] NodeId representativeOf(NodeId) const;

    /// It bends around cards that are in its way. Nothing if the cards touch, or one is missing.
    [[nodiscard]] std::optional<LinkPath> pathBetween(NodeId from, NodeId to) const;

    /// Reserves the rectangle if it is inside the picture and overlaps no card or label. Returns
    /// whether it did.
    bool tryReserve(const Rect&);

    /// Reserves a free place of that size, as near to the point as it finds one.
    std::optional<Rect> reserveNear(Point, double width, double height, double farthest);
};

/// Draws the wall between the sides, and tints all sides but the largest. It runs along the frames
/// of regions, if those are the smaller sides.
void drawPartitionWall(LinkCanvas&, const std::vector<Rect>& regions);

/// Draws the links, the ways of data, and how they are cut or changed.
void drawLinks(LinkCanvas&, const ClientOperations&);

/// Thickens the links that are busy. Returns a badge for each node that is busy or slowed, to be
/// drawn over the messages.
Drawing drawUtilisation(LinkCanvas&);

/// Draws the messages that were lost a moment ago: they fall out of the picture.
void drawLostMessages(LinkCanvas&);

/// Draws the messages under way: with their words if there are few, otherwise as dots.
void drawMessagesInFlight(LinkCanvas&);

} // namespace lightcone::render

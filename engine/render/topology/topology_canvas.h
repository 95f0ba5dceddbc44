#pragma once

#include "engine/render/topology/topology_clients.h"

#include <map>
#include <optional>
#include <vector>

namespace lightcone::render {

/// The path of a link, from the border of one card to the border of another.
struct LinkPath
{
    std::vector<Point> points; ///< two points if the path is straight

    /// Returns the point at that fraction of the path, from 0 to 1.
    [[nodiscard]] Point at(double share) const;
    [[nodiscard]] double length() const; ///< at least 1
    [[nodiscard]] Point direction() const; ///< the unit vector from start to end
};

/// Returns the point at that fraction of the line, from 0 to 1.
Point interpolate(Point from, Point to, double share);

/// Returns true if the line between the two points touches the rectangle.
bool passesThrough(Point from, Point to, const Rect&);

/// The context for drawing links and messages between the cards.
struct LinkCanvas
{
    Drawing& drawing;
    const CardContext& context;
    const TopologyLayout& layout;
    const trace::Trace* trace; ///< may be nullptr
    SideByNode sides;
    std::vector<Rect> occupied{}; ///< the cards, and the labels placed so far

    LinkCanvas(Drawing&, const CardContext&, const TopologyLayout&, const trace::Trace*);

    /// Returns the first of the nodes that share this node's card. Such nodes also share their
    /// links.
    [[nodiscard]] NodeId representativeOf(NodeId) const;

    /// Returns a path that bends around other cards. Returns nullopt if the two cards touch, or if
    /// either is missing.
    [[nodiscard]] std::optional<LinkPath> pathBetween(NodeId from, NodeId to) const;

    /// Reserves the rectangle if it is inside the picture and overlaps no card or label. Returns
    /// whether it did.
    bool tryReserve(const Rect&);

    /// Reserves a free rectangle of that size, as near to the point as can be found.
    std::optional<Rect> reserveNear(Point, double width, double height, double farthest);
};

/// Draws the wall between the sides of a partition, and tints all sides but the largest. If the
/// smaller sides are regions without clients, the wall runs along their frames.
void drawPartitionWall(LinkCanvas&, const std::vector<Rect>& regions);

/// Draws an area behind the cards of each group that a lesson names. Returns the groups' tags, to
/// be drawn over the links.
Drawing drawGroups(LinkCanvas&);

/// Draws the links and data paths, and marks the links that are cut, slow or lossy.
void drawLinks(LinkCanvas&, const ClientOperations&);

/// Thickens the links that are busy. Returns a badge for each node that is busy or slowed, to be
/// drawn over the messages.
Drawing drawUtilisation(LinkCanvas&);

/// Draws the messages that were lost a moment ago, falling out of the picture.
void drawLostMessages(LinkCanvas&);

/// Draws the messages in flight: with labels if there are few, otherwise as dots.
void drawMessagesInFlight(LinkCanvas&);

} // namespace lightcone::render

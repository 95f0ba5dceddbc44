#pragma once

#include "engine/render/drawing/label.h"
#include "engine/render/topology/topology_clients.h"
#include "engine/render/topology/topology_texts.h"

#include <map>
#include <optional>
#include <set>
#include <span>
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

/// How a message is drawn.
struct MessageStyle
{
    MessageLabel label{}; ///< with the colour of the message's round
    std::string kind{}; ///< the name in the legend: "RequestVote", "heartbeat"
    bool isReply = false; ///< a reply is a hollow dot
};

/// The context for drawing links and messages between the cards.
struct LinkCanvas
{
    Drawing& drawing;
    const CardContext& context;
    const TopologyLayout& layout;
    const trace::Trace* trace; ///< may be nullptr
    SideByNode sides;
    std::vector<Rect> occupied{}; ///< the cards, and the labels placed so far
    std::map<EventId, MessageStyle> messageStyles{}; ///< kept from one frame to the next

    LinkCanvas(Drawing&, const CardContext&, const TopologyLayout&, const trace::Trace*);

    /// Returns the first of the nodes that share this node's card. Such nodes also share their
    /// links.
    [[nodiscard]] NodeId representativeOf(NodeId) const;

    /// Returns a path that bends around other cards. Returns nullopt if the two cards touch, or if
    /// either is missing.
    [[nodiscard]] std::optional<LinkPath> pathBetween(NodeId from, NodeId to) const;

    /// Returns true if the rectangle is inside the picture, and overlaps no card or label.
    [[nodiscard]] bool isFree(const Rect&) const;

    /// Reserves the rectangle if it is free. Returns whether it did.
    bool tryReserve(const Rect&);

    /// Reserves a free rectangle of that size, as near to the point as can be found.
    std::optional<Rect> reserveNear(Point, double width, double height, double farthest);

    /// Reserves a free rectangle of that size at the border of a node, or else near the node.
    std::optional<Rect> reserveBeside(NodeId, double width, double height);

private:
    [[nodiscard]] std::optional<LinkPath> findPath(NodeId from, NodeId to) const;
    [[nodiscard]] bool isClear(const LinkPath&, NodeId from, NodeId to, bool avoidsCaptions) const;

    mutable std::map<NodePair, std::optional<LinkPath>> m_paths{};
};

struct ShownMember
{
    const trace::NodeState& node;
    NodeTexts texts;
};

/// Draws a member's disc or card. Equal members that share a card are drawn as a stack, which shows
/// only what they have in common.
void drawMember(LinkCanvas&, const ShownMember&);

/// Draws the wall between the sides of a partition, and tints all sides but the largest. If the
/// smaller sides are regions without clients, the wall runs along their frames.
void drawPartitionWall(LinkCanvas&, const std::vector<Rect>& regions);

/// Draws an area behind the cards of each group that a lesson names. Returns the groups' tags, to
/// be drawn over the links.
Drawing drawGroups(LinkCanvas&);

/// Returns the members whose links to all other members have one change, such as "latency 50ms".
/// Such a member gets one badge instead of a label on each link.
std::map<NodeId, std::string> linkModelsByNode(const CardContext&);

/// Draws the links and data paths, and marks the links that are cut, slow or lossy.
void drawLinks(LinkCanvas&, const ClientOperations&);

/// Returns the lesson's marks, the buttons of nodes that are down, and the badges for faults and
/// load, to be drawn over the links and nodes. Also thickens the links that are busy.
Drawing drawBadges(LinkCanvas&, std::span<const ShownMember>);

/// Reserves the places for the numbers of the timers that are choices.
void reserveTimerNumbers(LinkCanvas&);

/// Draws the ring around each node that has a timer, and the numbers of timers that are choices.
void drawTimers(LinkCanvas&, std::span<const ShownMember>);

/// Draws the messages that were lost a moment ago, falling out of the picture.
void drawLostMessages(LinkCanvas&);

/// The rows of the messages' legend, by name.
struct MessageKind
{
    ColorRole color = ColorRole::Calm;
    bool isReply = false;
};
using MessageKinds = std::map<std::string, MessageKind>;

/// Draws the messages in flight as dots, with the labels that the options ask for. Returns the
/// kinds that were drawn.
MessageKinds drawMessagesInFlight(LinkCanvas&);

/// Returns the links that have delivered a message within the options' trafficSpan.
std::set<NodePair> linksWithTraffic(const LinkCanvas&);

/// Draws the recent traffic of each link, and adds its kinds.
void drawTraffic(LinkCanvas&, MessageKinds&);

/// Draws the legend of the kinds, in a free corner.
void drawMessageKinds(LinkCanvas&, const MessageKinds&);

} // namespace lightcone::render

#pragma once

#include "engine/picture/topology/topology_card.h"

#include <optional>
#include <string>
#include <vector>

namespace lightcone::picture {

/// A part of a key space between two positions from 0 to 1.
struct KeyPart
{
    double from = 0;
    double to = 0;
    std::string label{}; ///< its beginning in the protocol's terms
    NodeId owner{};
    NodeId movesTo{}; ///< its next owner; none: it does not move
};

/// All keys and their owners, for any protocol that has a field with Facet::KeySpace.
struct KeySpace
{
    std::vector<KeyPart> parts{};
    /// Parts with sizes form a ring; parts without sizes form a row.
    bool ring = false;

    /// The node's share of the whole.
    [[nodiscard]] double shareOf(NodeId owner) const;
    [[nodiscard]] std::vector<NodeId> owners() const; ///< sorted by id; includes next owners
};

/// The key space according to the node with the highest epoch; nothing if no node knows one.
std::optional<KeySpace> keySpaceOf(const trace::ClusterState&);

/// The owner's colour, from its index among the members of its role. It is the same in all
/// pictures.
Ink ownerInk(const trace::About&, NodeId owner);

/// Takes the room for the ring or row from the area. Empty if there is not enough room.
Rect takeKeySpace(Rect& area, const KeySpace&);

void drawKeySpace(Drawing&, const CardContext&, const KeySpace&, const Rect&);

/// Draws a stripe in the owner's colour on each owner's card.
void markOwners(Drawing&, const CardContext&, const KeySpace&, const TopologyLayout&);

} // namespace lightcone::picture

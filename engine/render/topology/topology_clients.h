#pragma once

#include "engine/render/topology/topology_card.h"

#include <map>

namespace lightcone::render {

/// A client's newest operation, as far as the recent events tell it.
struct ClientOperation
{
    NodeId client{};
    EventId request{};
    EventId reply{}; ///< its end; none while the client waits
    NodeId asked{}; ///< the node that it asked last
    NodeId answered{}; ///< the node that ended it; in a chain another one
};

/// By client. A crowd has only the newest of all, under its first client.
using ClientOperations = std::map<NodeId, ClientOperation>;
ClientOperations clientOperationsAt(const trace::Trace*, EventId, const TopologyLayout&);

/// Draws the clients' cards: what each last asked, and what it was told. They stand outside a
/// partition's wall, so they say which side they reach.
void drawClients(Drawing&, const CardContext&, const TopologyLayout&, const trace::Trace*,
                 const ClientOperations&, const SideByNode&);

} // namespace lightcone::render

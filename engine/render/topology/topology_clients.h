#pragma once

#include "engine/render/topology/topology_card.h"

#include <map>

namespace lightcone::render {

/// A client's newest operation, as far as the recent events show it.
struct ClientOperation
{
    NodeId client{};
    EventId request{};
    EventId reply{}; ///< none while the client waits
    NodeId asked{}; ///< the node that the client asked last
    NodeId answered{}; ///< the node that responded; differs from `asked` in a chain
};

/// The newest operation of each client. Clients that share a card have only one entry, under the
/// first client, with the newest operation of all.
using ClientOperations = std::map<NodeId, ClientOperation>;
ClientOperations clientOperationsAt(const trace::Trace*, EventId, const TopologyLayout&);

/// Draws the clients' cards, each with its last request and response. A client that reaches
/// only one side of a partition also names that side.
void drawClients(Drawing&, const CardContext&, const TopologyLayout&, const trace::Trace*,
                 const ClientOperations&, const SideByNode&);

} // namespace lightcone::render

#pragma once

#include "engine/node/card.h"
#include "engine/sim/settings.h"

#include <span>
#include <vector>

namespace lightcone::sim {

/// Returns the nodes to which the clients send their first requests: c1 asks the first node, c2 the
/// second, and so on in turn. Redirects and timeouts can lead a client to other nodes later.
std::vector<NodeId> firstContacts(std::span<const node::Member>, const Settings&);

} // namespace lightcone::sim

#pragma once

#include "engine/real/cluster/transport/tls.h"
#include "engine/real/cluster/wire/messages.h"

#include <vector>

namespace lightcone::real::cluster {

/// A member that has responded on its peer port.
struct RunningPeer
{
    MemberAddress member{};
    PeerStatus presence{}; ///< the default if the member has rejected the probe
    bool hasRemovedAsker = false;
};

/// Finds the running members on behalf of the stopped member `hello.from`. Sends a Hello to the
/// given members, and then to the members that they list. A node's certificate allows no other kind
/// of query. The peers record nothing about such a Hello. Blocks until each member has responded or
/// timed out.
std::vector<RunningPeer> probePeers(Hello hello, const TlsPtr&, const std::vector<MemberAddress>&);

} // namespace lightcone::real::cluster

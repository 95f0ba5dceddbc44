#pragma once

#include "engine/real/cluster/transport/tls.h"
#include "engine/real/cluster/wire/messages.h"

#include <vector>

namespace lightcone::real::cluster {

/// A member that has answered on its peer port.
struct RunningPeer
{
    MemberAddress member{};
    PeerStatus presence{}; ///< the default if it does not say, as earlier releases
    bool hasRemovedAsker = false;
};

/// Greets these members as the stopped member `hello.from`, and then the members that they name. A
/// node's certificate allows no other question. The peers record nothing about such a greeting.
/// Blocks until each has answered or timed out.
std::vector<RunningPeer> probePeers(Hello hello, const TlsPtr&, const std::vector<MemberAddress>&);

} // namespace lightcone::real::cluster

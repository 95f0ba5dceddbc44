#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// What the checker receives for an acknowledged write. The server stores the number of each
/// session's newest write, and commits a session's writes in order.
struct WriteReceipt
{
    std::int64_t session = 0;
    std::int64_t number = 0;
    std::uint64_t timeline = 0;
};

/// Returns a client for put, get, delete and cas on a server that has Lightcone's tables.
std::unique_ptr<Client> dataClient(IoLoop&, const ConnectionConfig&);

/// Like dataClient(), but the client also handles an operator's requests.
std::unique_ptr<Client> memberClient(IoLoop&, const ClusterLayout&, NodeId);

} // namespace lightcone::real::systems::postgres

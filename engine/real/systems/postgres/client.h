#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// What the checker gets for an acknowledged write. The server keeps the number of each session's
/// newest write, and commits a session's writes in their order.
struct WriteReceipt
{
    std::int64_t session = 0;
    std::int64_t number = 0;
    std::uint64_t timeline = 0;
};

/// For put, get, delete and cas on a server with our tables.
std::unique_ptr<Client> dataClient(IoLoop&, const ConnectionConfig&);

/// Also for an operator's requests.
std::unique_ptr<Client> memberClient(IoLoop&, const ClusterLayout&, NodeId);

} // namespace lightcone::real::systems::postgres

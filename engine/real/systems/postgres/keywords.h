#pragma once

#include "engine/real/systems/connection.h"
#include "engine/real/systems/postgres/libpq.h"
#include "engine/real/systems/watch/watch.h"

/// The parameters with which each server is dialled.
namespace lightcone::real::systems::postgres {

/// Replaces what readConnections() has returned by an endpoint for each server. Its options come
/// from the text, then the plan, the service file and the variables. The plan loses its
/// credentials, and the files that only libpq is to judge.
Result<void> resolveConnections(WatchPlan&, std::vector<Endpoint>&);

/// Whether an address that a server names may be dialled with that server's login.
bool mayReuseLogin(const ConnectionConfig& from, const Address& named);

Keywords keywordsOf(const ConnectionConfig&);

} // namespace lightcone::real::systems::postgres

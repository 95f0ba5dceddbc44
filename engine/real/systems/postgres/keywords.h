#pragma once

#include "engine/real/systems/connection.h"
#include "engine/real/systems/postgres/libpq.h"
#include "engine/real/systems/watch/watch.h"

/// The libpq parameters for connecting to each server.
namespace lightcone::real::systems::postgres {

/// Replaces the result of readConnections() with one endpoint for each server. An endpoint's
/// options come from the connection string, then the plan, the service file and the environment
/// variables. Removes from the plan its credentials, and the files that only libpq should validate.
Result<void> resolveConnections(WatchPlan&, std::vector<Endpoint>&);

/// Returns true if the login of the server `from` may also be used for an address that this server
/// has named.
bool mayReuseLogin(const ConnectionConfig& from, const Address& named);

Keywords keywordsOf(const ConnectionConfig&);

} // namespace lightcone::real::systems::postgres

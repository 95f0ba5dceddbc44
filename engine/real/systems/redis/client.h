#pragma once

#include "engine/real/systems/system.h"

#include <memory>

namespace lightcone::real::systems::redis {

/// Returns a client that sends put as SET, get as GET, delete as DEL, and cas as a script.
std::unique_ptr<Client> makeClient(IoLoop&, const ConnectionConfig&);

} // namespace lightcone::real::systems::redis

#pragma once

#include "engine/real/systems/system.h"

#include <memory>

namespace lightcone::real::systems::redis {

/// put is SET, get is GET, delete is DEL, and cas is a script.
std::unique_ptr<Client> makeClient(IoLoop&, const ConnectionConfig&);

} // namespace lightcone::real::systems::redis

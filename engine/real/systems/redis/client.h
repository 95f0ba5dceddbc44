#pragma once

#include "engine/real/systems/system.h"

#include <memory>

namespace lightcone::real::systems::redis {

/// put is SET, get is GET, delete is DEL, and cas is a script.
std::unique_ptr<Client> clientOf(Loop&, const Contact&);

} // namespace lightcone::real::systems::redis

#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::systems::postgres {

const System& postgresSystem();

} // namespace lightcone::systems::postgres

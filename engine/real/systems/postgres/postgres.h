#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

const System& postgresSystem();

} // namespace lightcone::real::systems::postgres

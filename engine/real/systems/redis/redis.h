#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::redis {

const System& redisSystem();

} // namespace lightcone::real::systems::redis

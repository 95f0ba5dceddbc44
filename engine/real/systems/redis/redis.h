#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::systems::redis {

const System& redisSystem();

} // namespace lightcone::systems::redis

#pragma once

#include "engine/hosting/systems/system.h"

namespace lightcone::hosting::systems::redis {

const System& redisSystem();

} // namespace lightcone::hosting::systems::redis

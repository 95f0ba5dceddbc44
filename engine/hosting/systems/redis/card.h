#pragma once

#include "engine/node/card.h"

namespace lightcone::hosting::systems::redis {

node::Card redisCard();

} // namespace lightcone::hosting::systems::redis

#pragma once

#include "engine/node/card.h"

namespace lightcone::systems::redis {

node::Card redisCard();

} // namespace lightcone::systems::redis

#pragma once

#include "engine/node/card.h"

namespace lightcone::real::systems::redis {

node::Card redisCard();

} // namespace lightcone::real::systems::redis

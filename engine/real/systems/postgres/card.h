#pragma once

#include "engine/node/card.h"

namespace lightcone::real::systems::postgres {

node::Card postgresCard();

/// See System::adaptToWatching().
void adaptCardToWatching(node::Card&);

} // namespace lightcone::real::systems::postgres

#pragma once

#include "engine/core/dice.h"
#include "engine/protocols/load_balancer/parameters.h"

namespace lightcone::protocols::load_balancer {

/// Draws the service time of a request on a warm, healthy backend. The mean is serviceTime for
/// every distribution.
Duration drawServiceTime(const Parameters&, Dice&);

} // namespace lightcone::protocols::load_balancer

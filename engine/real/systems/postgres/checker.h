#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// Judges lost writes, atomicity and the sum of the money, by what the servers' tables hold.
std::unique_ptr<Checker> tableChecker(const ClusterLayout&);

} // namespace lightcone::real::systems::postgres

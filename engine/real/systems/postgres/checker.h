#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// Returns a checker for lost writes, atomicity and the sum of the balances. The checker uses the
/// contents of the servers' tables.
std::unique_ptr<Checker> tableChecker(const ClusterLayout&);

} // namespace lightcone::real::systems::postgres

#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// Crashes the primary, promotes the standby with the most WAL, and lets the others follow it.
std::unique_ptr<FaultProcedure> failoverProcedure(const ClusterLayout&);

} // namespace lightcone::real::systems::postgres

#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// Returns a procedure that crashes the primary, promotes the standby with the most WAL, and makes
/// the other standbys follow it.
std::unique_ptr<FaultProcedure> failoverProcedure(const ClusterLayout&);

} // namespace lightcone::real::systems::postgres

#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::postgres {

/// Crashes the primary, promotes the standby with the most WAL, and lets the others follow it.
std::unique_ptr<Procedure> failoverProcedure(const Layout&);

} // namespace lightcone::real::systems::postgres

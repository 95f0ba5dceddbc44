#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::etcd {

/// Returns the System for etcd 3.4 or later.
const System& etcdSystem();

} // namespace lightcone::real::systems::etcd

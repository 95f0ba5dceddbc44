#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::real::systems::etcd {

/// etcd 3.4 or later.
const System& etcdSystem();

} // namespace lightcone::real::systems::etcd

#pragma once

#include "engine/real/systems/system.h"

namespace lightcone::systems::etcd {

/// etcd 3.4 or later.
const System& etcdSystem();

} // namespace lightcone::systems::etcd

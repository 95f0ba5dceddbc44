#pragma once

#include "engine/hosting/systems/system.h"

namespace lightcone::hosting::systems::etcd {

/// etcd 3.4 or later.
const System& etcdSystem();

} // namespace lightcone::hosting::systems::etcd

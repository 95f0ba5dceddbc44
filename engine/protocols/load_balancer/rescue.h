#pragma once

#include "engine/node/rescue.h"

namespace lightcone::protocols::load_balancer {

/// Returns the recovery rules for a real node whose disk was lost or restored from a backup.
const node::Rescue& rescue();

} // namespace lightcone::protocols::load_balancer

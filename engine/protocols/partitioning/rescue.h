#pragma once

#include "engine/node/rescue.h"

namespace lightcone::protocols::partitioning {

/// Returns the recovery rules for a real node whose disk was lost or restored from a backup.
const node::Rescue& rescue();

} // namespace lightcone::protocols::partitioning

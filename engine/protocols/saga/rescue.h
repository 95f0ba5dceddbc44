#pragma once

#include "engine/node/rescue.h"

namespace lightcone::protocols::saga {

/// Returns the rules for a node whose disk was lost or restored from a backup.
const node::Rescue& rescue();

} // namespace lightcone::protocols::saga

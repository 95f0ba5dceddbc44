#pragma once

#include "app/node/settings.h"
#include "engine/core/error.h"

#include <string>

/// A note outside the data directory that a member has run. Without it, members whose volumes are
/// not mounted would found a second cluster, and acknowledge writes that vanish later.
namespace lightcone::node_program {

/// Fails if the member has run before and its data directory is unused. `again`: see Repair.
Result<void> checkFirstStart(const Settings&, const std::string& again);

/// Makes the note durable, unless it is there already.
Result<void> recordFirstStart(const Settings&);

} // namespace lightcone::node_program

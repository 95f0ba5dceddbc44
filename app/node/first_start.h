#pragma once

#include "app/node/settings.h"
#include "engine/core/error.h"

#include <string>

/// A marker outside the data directory records that a member has run before. Without the marker,
/// members whose volumes are not mounted would form a second cluster, and acknowledge writes that
/// vanish later.
namespace lightcone::node_program {

/// Fails if the data directory is unused, and the member either has run before or cannot write its
/// marker. `again` is the nodeOptionsText() for the commands that the error suggests.
Result<void> checkFirstStart(const Settings&, const std::string& again);

/// Writes the marker durably, unless it exists already.
Result<void> recordFirstStart(const Settings&);

} // namespace lightcone::node_program

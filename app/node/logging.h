#pragma once

#include "app/common/passwords.h"
#include "app/node/settings.h"
#include "engine/real/cluster/log.h"

namespace lightcone::node_program {

/// Returns a log that writes to stderr, as text (time, level, message, key=value …) or as one JSON
/// object per line.
real::cluster::Log openLog(const Settings&, const PasswordRedactor&);

} // namespace lightcone::node_program

#pragma once

#include "engine/session/session.h"

#include <string>

namespace lightcone::session {

/// Like Session::save(), for a live branch that need not be the current one. The file also has the
/// events that were recorded while the branch was paused.
Result<void> saveLiveBranch(Session&, BranchId, const std::string& path, const Progress&);

} // namespace lightcone::session

#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/trace/state_log.h"

#include <string>
#include <vector>

namespace lightcone::real::support::hosting {

/// Writes the run up to the event `last` to a .lightcone file. A run that is cut short lacks its
/// final verdicts, so the file also gets the verdicts of `checks` that do not hold and are not yet
/// recorded.
Result<void> save(const trace::LoggedStates&, EventId last, const std::string& path,
                  const std::vector<analysis::checkers::Check>& checks = {}, const Progress& = {});

} // namespace lightcone::real::support::hosting

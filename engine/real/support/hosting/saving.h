#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/trace/state_log.h"

#include <string>
#include <vector>

namespace lightcone::real::support::hosting {

/// Writes the run up to that event to a .lightcone file. A run that is cut short lacks its last
/// verdicts, so the file gets those of `checks` that neither hold nor are recorded.
Result<void> save(const trace::LoggedStates&, EventId last, const std::string& path,
                  const std::vector<analysis::checkers::Check>& checks = {}, const Progress& = {});

} // namespace lightcone::real::support::hosting

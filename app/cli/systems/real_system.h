#pragma once

#include "engine/scenario/parser/scenario.h"

#include <boost/json/array.hpp>

#include <optional>
#include <string>
#include <vector>

namespace lightcone::cli {

/// Runs a scenario that starts a real system, and returns the exit status. With `rows`, the result
/// is added there instead of being printed.
int runRealSystem(scenario::parser::Scenario,
                  const std::vector<scenario::parser::Setting>& overrides,
                  const std::optional<std::string>& record, boost::json::array* rows);

} // namespace lightcone::cli

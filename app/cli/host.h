#pragma once

#include "engine/scenario/scenario.h"

#include <boost/json/array.hpp>

#include <optional>
#include <string>
#include <vector>

namespace lightcone::cli {

/// Runs a scenario that begins with `cluster program`, and returns the exit status. The report is
/// added to `rows`, or printed if that is nullptr.
int hostScenario(scenario::Scenario, const std::vector<scenario::Setting>& overrides,
                 const std::optional<std::string>& record, boost::json::array* rows);

} // namespace lightcone::cli

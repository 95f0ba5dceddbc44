#pragma once

#include "app/cli/arguments.h"
#include "engine/hosting/settings.h"
#include "engine/scenario/scenario.h"

#include <boost/json/array.hpp>

#include <optional>
#include <string>
#include <vector>

namespace lightcone::cli {

/// Runs the programs and prints the report, as the options --record, --shrink and --json ask.
/// Returns the exit status.
int runAndReport(std::string_view verb, const hosting::Settings&, const Options& given);

/// Whether Ctrl+C has ended a run of programs.
bool wasInterrupted();

/// Runs a scenario that begins with `cluster program`, and returns the exit status. The report is
/// added to `rows`, or printed if that is nullptr.
int hostScenario(scenario::Scenario, const std::vector<scenario::Setting>& overrides,
                 const std::optional<std::string>& record, boost::json::array* rows);

} // namespace lightcone::cli

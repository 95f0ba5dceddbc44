#pragma once

#include "app/cli/arguments.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/search/search.h"

#include <boost/json/object.hpp>

#include <optional>
#include <string>

namespace lightcone::cli {

/// Runs `find` for a scenario that begins with `cluster program`. Returns the exit status.
int findInPrograms(scenario::parser::Scenario, const Options& given);

/// Shrinks a run that has a violation. Writes the shrunk scenario to the file, and a failed run of
/// that scenario beside it. Returns nullopt if the run has no violation.
Result<std::optional<real::programs::ShrinkResult>>
shrinkInto(const std::string& file, const real::programs::ProgramSettings&,
           const real::programs::ProgramRunResult&);

/// Refuses a file that cannot be written, or is part of the program. The error names the option.
void checkOutput(const std::optional<std::string>& path, const real::support::process::Program&,
                 std::string_view option);

/// Like checkOutput(), for a shrunk scenario. Also refuses to replace a protected file with the run
/// that is recorded beside the scenario.
void checkShrinkOutput(const Options&, const std::optional<std::string>& path,
                       const real::support::process::Program&, std::string_view option);

/// Prints the result of shrinking. `file` is where the scenario was written. If `file` is empty,
/// the scenario itself is printed.
void printShrunk(const real::programs::ShrinkResult&, const std::string& file);
boost::json::object jsonOfShrunk(const real::programs::ShrinkResult&, const std::string& file);

} // namespace lightcone::cli

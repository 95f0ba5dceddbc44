#pragma once

#include "app/cli/arguments.h"

#include <string>

/// Decides which existing files an output may replace. In `import -o *.log`, for example, the shell
/// makes the first log the output. Options::parse() checks the outputs that the arguments name, so
/// a subcommand only checks the file names that it makes up.
namespace lightcone::cli {

/// Returns true if the file is a log, a history, a scenario or a trace that is not recognisably an
/// earlier output of this subcommand. Always returns false with --force.
bool isProtected(const Options&, const std::string& path);

/// Ends the subcommand if isProtected() is true.
void refuseIfProtected(const Options&, const std::string& path);

} // namespace lightcone::cli

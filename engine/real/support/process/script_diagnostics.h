#pragma once

#include "engine/real/support/process/program.h"

#include <filesystem>
#include <optional>
#include <string>

namespace lightcone::real::support::process {

/// Returns what is wrong with the first line of a script that the system refuses to start, or
/// nullopt if no problem is found.
std::optional<std::string> diagnoseScript(const std::filesystem::path&);

/// Returns what is wrong with a script that `env` or a shell has abandoned with this exit status,
/// or nullopt if no problem is found.
std::optional<std::string> diagnoseScriptExit(const Program&, int status);

} // namespace lightcone::real::support::process

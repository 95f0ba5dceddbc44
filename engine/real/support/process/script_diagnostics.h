#pragma once

#include "engine/real/support/process/program.h"

#include <filesystem>
#include <optional>
#include <string>

namespace lightcone::real::support::process {

/// What is wrong with the first line of a file that the system refuses to start.
std::optional<std::string> diagnoseScript(const std::filesystem::path&);

/// What is wrong with a script that env or a shell has given up on, with that exit status.
std::optional<std::string> diagnoseScriptExit(const Program&, int status);

} // namespace lightcone::real::support::process

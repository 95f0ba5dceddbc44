#pragma once

#include "engine/core/error.h"
#include "engine/node/module.h"

#include <filesystem>
#include <string>

namespace lightcone::modules {

/// Returns a hash of the installed headers. The build generates this function.
const char* headersHash();

/// Reads the protocol's name from a module file, without running any of the module's code. Returns
/// an error if the file is incompatible with this engine.
Result<std::string> readProtocolName(const std::filesystem::path&);

/// Loads the module file, calls its function `entry`, and returns that function's result.
Result<const void*> callEntryPoint(const std::filesystem::path&, const char* entry);

/// Updates the folder so that it contains exactly the given files.
Result<void> unpackFiles(std::span<const node::CarriedFile>, const std::filesystem::path& folder);

} // namespace lightcone::modules

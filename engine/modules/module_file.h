#pragma once

#include "engine/core/error.h"
#include "engine/node/module.h"

#include <filesystem>
#include <string>

namespace lightcone::modules {

/// A hash of the installed headers. The build writes this function.
const char* headersHash();

/// The name of the protocol in a module's file. Runs none of its code. The error says why the file
/// does not fit this engine.
Result<std::string> readProtocolName(const std::filesystem::path&);

/// Loads the file, and returns what the function `entry` in it returns.
Result<const void*> callEntryPoint(const std::filesystem::path&, const char* entry);

/// Makes the folder hold exactly these files.
Result<void> unpackFiles(std::span<const node::CarriedFile>, const std::filesystem::path& folder);

} // namespace lightcone::modules

#pragma once

#include <filesystem>

namespace lightcone::session {

/// Returns the folder with scenarios, the theme and other resources: PREFIX/share/lightcone for a
/// program installed in PREFIX/bin, otherwise the source tree.
std::filesystem::path resourceFolder(const std::filesystem::path& program,
                                     const std::filesystem::path& built);

/// Returns the folder with the engines of playable web pages, if they were built: in the installed
/// resources, or in the output of installer/web. The environment variable LIGHTCONE_WEB_ENGINES
/// overrides the folder.
std::filesystem::path webEngineFolder(const std::filesystem::path& resources);

} // namespace lightcone::session

#pragma once

#include <filesystem>

namespace lightcone::session {

/// The folder with scenarios, theme and other resources: PREFIX/share/lightcone for an installed
/// program in PREFIX/bin, otherwise the source tree.
std::filesystem::path resourceFolder(const std::filesystem::path& program,
                                     const std::filesystem::path& built);

} // namespace lightcone::session

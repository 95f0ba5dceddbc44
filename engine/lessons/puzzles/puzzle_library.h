#pragma once

#include "engine/session/library/library.h"

namespace lightcone::lessons {

/// The name of the shipped puzzles' folder among the resources, and the id of their path.
constexpr const char* puzzleFolderName = "puzzles";

/// Returns the puzzles in a folder, ordered by the length of their stored solutions. Other
/// scenarios are skipped.
std::vector<session::LibraryEntry> loadPuzzles(const std::filesystem::path& folder);

} // namespace lightcone::lessons

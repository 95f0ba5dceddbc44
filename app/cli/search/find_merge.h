#pragma once

#include <string>
#include <vector>

namespace lightcone::cli {

/// Merges and prints the results of several `find --json` runs, with the shortest scenario of each
/// finding. Returns the exit status.
int mergeFindings(const std::vector<std::string>& files, bool asJson);

} // namespace lightcone::cli

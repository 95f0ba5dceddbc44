#pragma once

#include "engine/node/discarding.h"
#include "engine/real/cluster/storage/filesystem.h"

#include <cstddef>
#include <string>
#include <vector>

/// When a node removes writes from its log, it saves them as text files in its data directory.
namespace lightcone::real::cluster {

/// A data directory keeps at most this many such files; those with the highest log indexes stay.
constexpr std::size_t maxDiscardedFiles = 100;

/// Saves the writes durably, one request per line, and returns the file's path. The same writes
/// always map to the same file, so a boot can repeat this call for each record of the log. The list
/// of writes must not be empty.
Result<std::string> saveDiscarded(Filesystem&, const std::string& directory,
                                  const node::DiscardedWrites&);

/// Returns the names of the saved files, sorted by the log index of their first write.
std::vector<std::string> discardedFiles(Filesystem&, const std::string& directory);

} // namespace lightcone::real::cluster

#pragma once

#include "engine/node/discarding.h"
#include "engine/real/cluster/storage/filesystem.h"

#include <cstddef>
#include <string>
#include <vector>

/// Text files in a data directory with the writes that its node has removed from its log.
namespace lightcone::real::cluster {

/// A directory keeps this many of them: those of the highest indexes.
constexpr std::size_t maxDiscardedFiles = 100;

/// Makes the writes durable, one request a line, and returns the file's path. The same writes get
/// the same file, so a boot can repeat this for each record of the log. Requires a write.
Result<std::string> saveDiscarded(Filesystem&, const std::string& directory,
                                  const node::DiscardedWrites&);

/// The names of the files, by the index of their first write.
std::vector<std::string> discardedFiles(Filesystem&, const std::string& directory);

} // namespace lightcone::real::cluster

#pragma once

#include "engine/core/error.h"
#include "engine/node/discarding.h"
#include "engine/node/node.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/storage/log_format.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// The content of a data directory, from its newest checkpoint to the end of its log.
struct RecoveredData
{
    std::unique_ptr<node::Disk> disk{};
    std::uint64_t incarnation = 0; ///< of the last boot; 0 for a new directory
    std::uint64_t nextSegment = 1;
    std::uint64_t nextRecord = 1;
    std::string last{}; ///< the name of the newest segment; empty if there is none
    std::optional<std::string> notice{}; ///< what was ignored at the end of the log
    std::vector<std::string> unfinished{}; ///< unfinished files that a crash has left
    std::vector<std::string> read{}; ///< files that the next checkpoint replaces
    std::vector<std::string> spares{};
    std::vector<node::DiscardedWrites> discarded{}; ///< for each record that discards any
};

/// Reads a data directory without changing it. Fails instead of losing data: when a durable record
/// cannot be read, a segment or checkpoint is missing, the log ends too early, or a file belongs to
/// another node. `leastSegment`: the size in bytes that every segment has at least.
Result<RecoveredData> recover(Filesystem& files, const std::string& directory,
                              const node::Protocol& protocol, const Owner& owner,
                              std::uint64_t minSegment);

/// What can still be read of a directory: all of it, or its writes up to the first damage. Fails
/// if not even its checkpoint can be read.
struct SalvagedData
{
    RecoveredData recovered{};
    std::optional<Error> damage{};

    /// The log can be read, but it may have lost its end: its witness is damaged or gone, and the
    /// node did not stop in order. recover() fails with this until acceptLogEnd().
    std::optional<Error> unprovenEnd{};
};
Result<SalvagedData> salvage(Filesystem& files, const std::string& directory,
                             const node::Protocol& protocol, const Owner& owner,
                             std::uint64_t minSegment);

/// Writes a new witness for the log as it is. The directory must be locked.
Result<void> acceptLogEnd(Filesystem& files, const std::string& directory, const RecoveredData&);

/// The types of a protocol's disk and writes, as a checkpoint stores them.
struct StoredShapes
{
    describe::ShapePtr disk;
    describe::ShapePtr write;
};
StoredShapes shapesOf(const node::Protocol& protocol);

} // namespace lightcone::real::cluster

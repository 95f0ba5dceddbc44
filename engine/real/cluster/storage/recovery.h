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
    std::optional<std::string> notice{}; ///< describes what was ignored at the end of the log
    std::vector<std::string> unfinished{}; ///< incomplete files that a crash has left behind
    std::vector<std::string> read{}; ///< files that the next checkpoint replaces
    std::vector<std::string> spares{};
    /// One element for each log record that discards writes.
    std::vector<node::DiscardedWrites> discarded{};
};

/// Reads a data directory without changing it. Fails rather than lose data: if a durable record
/// cannot be read, a segment or checkpoint is missing, the log ends too early, or a file belongs to
/// another node. `minSegment` is the minimum size of a segment in bytes.
Result<RecoveredData> recover(Filesystem& files, const std::string& directory,
                              const node::Protocol& protocol, const Owner& owner,
                              std::uint64_t minSegment);

/// The readable part of a data directory: all of its data, or the writes up to the first damage.
/// salvage() fails if even the checkpoint cannot be read.
struct SalvagedData
{
    RecoveredData recovered{};
    std::optional<Error> damage{};

    /// Set if the log is readable but may have lost its end, because the witness file is damaged or
    /// missing and the node did not stop cleanly. recover() fails with this error until
    /// acceptLogEnd() is called.
    std::optional<Error> unprovenEnd{};
};
Result<SalvagedData> salvage(Filesystem& files, const std::string& directory,
                             const node::Protocol& protocol, const Owner& owner,
                             std::uint64_t minSegment);

/// Accepts the current end of the log by writing a new witness file. The directory must be locked.
Result<void> acceptLogEnd(Filesystem& files, const std::string& directory, const RecoveredData&);

/// The types of a protocol's disk and writes, as a checkpoint stores them.
struct StoredShapes
{
    describe::ShapePtr disk;
    describe::ShapePtr write;
};
StoredShapes shapesOf(const node::Protocol& protocol);

} // namespace lightcone::real::cluster

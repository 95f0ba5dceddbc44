#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/node/discarding.h"
#include "engine/node/node.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "engine/real/cluster/storage/folder.h"
#include "engine/real/cluster/storage/log_format.h"

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// The node whose data a directory contains. Storage refuses to open another node's directory.
struct StorageIdentity
{
    std::string cluster{};
    NodeId node{};
    std::vector<std::string> clusters{}; ///< see FolderIdentity::clusters; empty if unknown
    friend bool operator==(const StorageIdentity&, const StorageIdentity&) = default;
};

struct StorageLimits
{
    /// The size of a log segment. A segment is filled with zeros in advance, so that a sync needs
    /// no metadata write.
    std::uint64_t segmentBytes = std::uint64_t{16} << 20;

    /// The size of the first segment after a boot. The boot waits until that segment is prepared.
    std::uint64_t firstSegmentBytes = std::uint64_t{1} << 20;

    /// A checkpoint is due when the log since the last one exceeds both this size and twice the
    /// last checkpoint's size. This size is below segmentBytes, so a node with little data needs
    /// only two segments.
    std::uint64_t checkpointBytes = std::uint64_t{15} << 20;
};

/// A checkpoint in progress. The checkpoint covers the log before this segment and record, and is
/// named after the segment.
struct CheckpointPlan
{
    std::uint64_t segment = 0; ///< the first segment after the checkpoint
    std::uint64_t firstRecord = 0;
};

/// Manages a node's data directory: a log of the protocol's writes with a checksum for each record,
/// and a checkpoint that replaces the beginning of the log. README.md describes the format. One
/// thread commits, while a background thread may prepare segments and write checkpoints. Committer
/// drives both.
class Storage
{
public:
    /// Locks the directory, reads its content, drops a torn tail and records the boot durably.
    /// Fails when another process holds the lock, the data belongs to another node or is damaged,
    /// or the file system reports an error. A failure never loses durable data.
    static Result<std::unique_ptr<Storage>> open(const std::string& directory,
                                                 const node::Protocol& protocol,
                                                 const StorageIdentity& identity,
                                                 const StorageLimits& limits = {},
                                                 Filesystem& files = posixFilesystem());

    Storage(const Storage&) = delete;
    Storage& operator=(const Storage&) = delete;
    ~Storage() = default;

    /// Returns the disk's content at the time of opening. takeDisk() may be called only once.
    [[nodiscard]] const node::Disk& disk() const;
    std::unique_ptr<node::Disk> takeDisk() { return std::move(m_disk); }

    /// Returns how often the node has booted from this directory, including this boot.
    [[nodiscard]] std::uint64_t incarnation() const { return m_incarnation; }

    [[nodiscard]] const FolderIdentity& folder() const { return m_folder; }

    /// Returns the number of the newest durable record. The number never decreases, even across
    /// boots.
    [[nodiscard]] std::uint64_t durable() const { return m_durable; }

    /// Returns how many preallocated bytes are left in the current segment. Thread-safe.
    [[nodiscard]] std::uint64_t reservedBytes() const { return m_reserve; }

    /// Returns the size of the newest checkpoint. Thread-safe.
    [[nodiscard]] std::uint64_t checkpointBytes() const;

    [[nodiscard]] const node::Protocol& protocol() const { return *m_protocol; }

    /// Returns one sentence about what was dropped when the directory was opened, if anything.
    [[nodiscard]] const std::optional<std::string>& notice() const { return m_notice; }

    [[nodiscard]] const std::string& directory() const { return m_directory; }

    /// Fails if a file that the next boot needs was deleted, moved, replaced or truncated. The
    /// check is needed because writes to such a file still succeed. After a failure, the storage
    /// creates no more files. Thread-safe.
    Result<void> checkFiles();

    /// Makes the records durable. After a crash, a prefix of them may be durable. After an error
    /// all later calls fail, because the state of the failed write is unknown. Large compactions
    /// become durable only with the next checkpoint.
    Result<void> commit(std::span<const node::PayloadPtr> records);

    /// The two halves of commit(). After commitUnwitnessed(), the records are durable. After
    /// updateWitness(), the next boot can detect that the log has lost them.
    Result<void> commitUnwitnessed(std::span<const node::PayloadPtr> records);
    Result<void> updateWitness();

    /// Saves the writes that a committed record removes from the log, and passes their count and
    /// the file's path to onDiscarded. Call this before the next writeCheckpoint(), from any
    /// thread.
    void saveDiscarded(const node::DiscardedWrites&);
    std::function<void(std::size_t, const Result<std::string>&)> onDiscarded =
        [](std::size_t, const Result<std::string>&) { };

    /// Appends a record which confirms that all earlier records are durable, for recovery after a
    /// crash.
    Result<void> writeMarkRecord();

    /// Like writeMarkRecord(), but also records that the log ends cleanly here. No commit may
    /// follow.
    Result<void> close();

    /// Returns true if the log has outgrown the last checkpoint and no checkpoint is in progress.
    [[nodiscard]] bool wantsCheckpoint() const;

    /// Begins a checkpoint and continues the log in a new segment. Then call writeCheckpoint() with
    /// the disk's content as of the last commit().
    Result<CheckpointPlan> beginCheckpoint();

    /// Makes the checkpoint durable and removes the files that it replaces. Called on the
    /// background thread.
    Result<void> writeCheckpoint(const CheckpointPlan& plan, const node::Disk& disk);

    /// Returns true if the log needs another prepared segment.
    [[nodiscard]] bool wantsSegment() const;

    /// Returns true if a commit would extend a full segment on a nearly full disk, and so use the
    /// space that is kept for a checkpoint.
    [[nodiscard]] bool isOutOfSegments() const;

    /// Called after each portion of a long task. The callback may block to give commits priority,
    /// and returns false to stop the task.
    using ShouldContinue = std::function<bool()>;

    /// Prepares a segment, which is smaller if the disk is nearly full. Fails if the next
    /// checkpoint would not fit afterwards. Called on the background thread.
    Result<void> prepareSegment(const ShouldContinue& goOn = [] { return true; });

private:
    /// A file for a future segment: filled with zeros or with obsolete records.
    struct SpareSegment
    {
        std::string name;
        std::uint64_t bytes = 0;
    };

    /// A file that the next boot needs.
    struct RequiredFile
    {
        FileStamp stamp{};
        bool isOpen = false; ///< some file systems change the inode of a file that is not open
    };

    Storage(std::string directory, const node::Protocol& protocol, const StorageIdentity& identity,
            const StorageLimits& limits, Filesystem& files);

    Result<void> boot();
    Result<void> requireFile(const std::string& name, bool isOpen);
    [[nodiscard]] Result<void> checkRequiredFile(const std::string& name,
                                                 const RequiredFile&) const;
    Result<void> syncLastSegment(const std::string& segment);
    Result<void> recycle(const std::vector<std::string>& names);
    Result<std::optional<SpareSegment>> makeSpare(std::uint64_t bytes, const ShouldContinue& goOn);
    Result<void> startSegment(const SpareSegment& spare);
    Result<void> rotate();
    Result<void> append(RecordKind kind, bool durable);
    Result<void> beginWitness();
    Result<void> renewWitness();
    Result<void> failPermanently(const Error& error);
    Result<std::uint64_t> fillCheckpoint(const CheckpointPlan& plan, const node::Disk& disk);
    Result<void> finishCheckpoint(const CheckpointPlan& plan, std::uint64_t bytes);
    Result<std::uint64_t> nextSegmentBytes();
    [[nodiscard]] std::uint64_t smallSegmentBytes() const;
    [[nodiscard]] Error noSpace(std::uint64_t needed) const;
    [[nodiscard]] std::optional<SpareSegment> takeSpare();
    void keepSpare(SpareSegment spare);
    [[nodiscard]] std::string path(const std::string& name) const;

    std::string m_directory;
    const node::Protocol* m_protocol;
    Owner m_owner;
    std::vector<std::string> m_clusters;
    FolderIdentity m_folder;
    StorageLimits m_limits;
    Filesystem* m_files;
    std::unique_ptr<DirectoryLock> m_lock;
    std::unique_ptr<node::Disk> m_disk;
    std::uint64_t m_incarnation = 0;
    std::optional<std::string> m_notice;
    std::optional<Error> m_fatalError;

    std::unique_ptr<File> m_witness;
    std::unique_ptr<File> m_segment;
    std::uint64_t m_segmentNumber = 0;
    std::uint64_t m_position = 0; ///< the position of the next record
    std::uint64_t m_capacity = 0; ///< the preallocated size of the current segment
    std::uint64_t m_nextRecord = 1;
    std::uint64_t m_durable = 0; ///< the number of the newest durable record
    std::atomic<std::uint64_t> m_sinceCheckpoint = 0; ///< bytes logged since the last checkpoint
    std::atomic<std::uint64_t> m_reserve = 0;
    /// True if a large compaction is in neither the log nor the last checkpoint.
    std::atomic<bool> m_lacksCompaction = false;
    Bytes m_buffer;

    mutable std::mutex m_shared; ///< guards the members that both threads use
    std::map<std::string, RequiredFile> m_requiredFiles;
    std::optional<Error> m_lost; ///< the first failure of checkFiles()
    std::vector<SpareSegment> m_spares;
    std::uint64_t m_spareNumber = 0;
    std::uint64_t m_checkpoint = 0; ///< the number of the newest durable checkpoint
    std::uint64_t m_checkpointBytes = 0; ///< the size of the newest durable checkpoint
    bool m_checkpointing = false;
    bool m_isLowOnSpace = false; ///< the disk is nearly full: small segments, early checkpoints
};

} // namespace lightcone::real::cluster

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
    std::vector<std::string> clusters{}; ///< FolderIdentity::clusters; empty: not known
    friend bool operator==(const StorageIdentity&, const StorageIdentity&) = default;
};

struct StorageLimits
{
    /// The size of a log segment. It is filled with zeros in advance, so that a sync needs no
    /// metadata write.
    std::uint64_t segmentBytes = std::uint64_t{16} << 20;

    /// The size of the first segment after a boot. The node waits for it.
    std::uint64_t firstSegmentBytes = std::uint64_t{1} << 20;

    /// A checkpoint is due when the log since the last one exceeds both this size and twice the
    /// last checkpoint's size. This size is below segmentBytes, so a node with little data needs
    /// only two segments.
    std::uint64_t checkpointBytes = std::uint64_t{15} << 20;
};

/// A checkpoint in progress: its name and what it covers.
struct CheckpointPlan
{
    std::uint64_t segment = 0; ///< the first segment after it
    std::uint64_t firstRecord = 0;
};

/// A node's data directory: a log of its protocol's writes with a checksum for each record, and a
/// checkpoint that replaces the beginning of the log. README.md describes the format.
/// One thread commits; another may prepare segments and write checkpoints meanwhile. Committer does
/// both.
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

    /// The disk content at the time of opening. takeDisk() may be called once.
    [[nodiscard]] const node::Disk& disk() const;
    std::unique_ptr<node::Disk> takeDisk() { return std::move(m_disk); }

    /// How often the node has booted on this directory, including this time; from 1.
    [[nodiscard]] std::uint64_t incarnation() const { return m_incarnation; }

    [[nodiscard]] const FolderIdentity& folder() const { return m_folder; }

    /// The number of the newest durable record. It never decreases, from boot to boot.
    [[nodiscard]] std::uint64_t durable() const { return m_durable; }

    /// How many prepared bytes the current segment has left. For any thread.
    [[nodiscard]] std::uint64_t reservedBytes() const { return m_reserve; }

    /// The size of the newest checkpoint. Any thread may call it.
    [[nodiscard]] std::uint64_t checkpointBytes() const;

    [[nodiscard]] const node::Protocol& protocol() const { return *m_protocol; }

    /// What was dropped when the directory was opened, in one sentence.
    [[nodiscard]] const std::optional<std::string>& notice() const { return m_notice; }

    [[nodiscard]] const std::string& directory() const { return m_directory; }

    /// Fails if a file that the next boot needs was deleted, moved, replaced or truncated. Writes
    /// to such a file still succeed. From then on no file is created. For any thread.
    Result<void> checkFiles();

    /// Makes the records durable. After a crash, a prefix of them may be durable. After an error
    /// all later calls fail, because the state of the failed write is unknown. Large compactions
    /// become durable only with the next checkpoint.
    Result<void> commit(std::span<const node::PayloadPtr> records);

    /// The two parts of commit(). The records are durable after the first. After the second, the
    /// next boot notices if the log has lost them.
    Result<void> commitUnwitnessed(std::span<const node::PayloadPtr> records);
    Result<void> updateWitness();

    /// Saves the writes that a committed record removes from the log. Call it before the next
    /// writeCheckpoint(), from any thread. It tells onDiscarded their number and their file.
    void saveDiscarded(const node::DiscardedWrites&);
    std::function<void(std::size_t, const Result<std::string>&)> onDiscarded =
        [](std::size_t, const Result<std::string>&) {};

    /// Records that everything before is durable, for recovery after a crash.
    Result<void> writeMarkRecord();

    /// The same, and that the log ends here on purpose. No commit may follow.
    Result<void> close();

    /// Whether the log has outgrown its last checkpoint and no checkpoint is in progress.
    [[nodiscard]] bool wantsCheckpoint() const;

    /// Continues in a new segment. Pass the disk content after the last commit() to
    /// writeCheckpoint().
    Result<CheckpointPlan> beginCheckpoint();

    /// Called on the other thread. Makes the checkpoint durable and removes the files that it
    /// replaces.
    Result<void> writeCheckpoint(const CheckpointPlan& plan, const node::Disk& disk);

    /// Whether the log needs another prepared segment.
    [[nodiscard]] bool wantsSegment() const;

    /// Called after each portion of a long task; may block to give commits priority. False stops
    /// the task.
    using ShouldContinue = std::function<bool()>;

    /// Called on the other thread. Prepares a segment: a smaller one if the disk is nearly full.
    /// Fails if the next checkpoint would not fit afterwards.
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
        bool isOpen = false; ///< some file systems renumber a file that nobody has open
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
    std::uint64_t m_capacity = 0; ///< the segment is prepared up to here
    std::uint64_t m_nextRecord = 1;
    std::uint64_t m_durable = 0; ///< the number of the newest durable record
    std::atomic<std::uint64_t> m_sinceCheckpoint = 0; ///< bytes
    std::atomic<std::uint64_t> m_reserve = 0;
    std::atomic<bool> m_lacksCompaction = false; ///< the log and its checkpoint lack one
    Bytes m_buffer;

    mutable std::mutex m_shared; ///< guards what both threads use
    std::map<std::string, RequiredFile> m_requiredFiles;
    std::optional<Error> m_lost; ///< the first failure of checkFiles()
    std::vector<SpareSegment> m_spares;
    std::uint64_t m_spareNumber = 0;
    std::uint64_t m_checkpoint = 0; ///< the number of the newest durable checkpoint
    std::uint64_t m_checkpointBytes = 0; ///< its size
    bool m_checkpointing = false;
    bool m_isLowOnSpace = false; ///< the disk is nearly full: small segments, early checkpoints
};

} // namespace lightcone::real::cluster

#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// An open file. Positions and sizes are bytes.
class File
{
public:
    static constexpr std::size_t blockBytes = 4096;

    File() = default;
    virtual ~File() = default;
    File(const File&) = delete;
    File& operator=(const File&) = delete;

    /// Writes all of it or fails. Durable after the next sync().
    virtual Result<void> writeAt(std::uint64_t position, BytesView bytes) = 0;

    /// Makes the written data durable, and the file size as far as reading needs it (fdatasync).
    virtual Result<void> sync() = 0;

    /// Later writes go to the disk without a copy in the system's cache, if the file system allows
    /// it. Their position, size and address in memory should be multiples of blockBytes.
    virtual void bypassCache() { }
};

constexpr const char* lockName = "lock";

/// An exclusive lock on a directory while this object lives.
class DirectoryLock
{
public:
    DirectoryLock() = default;
    virtual ~DirectoryLock() = default;
    DirectoryLock(const DirectoryLock&) = delete;
    DirectoryLock& operator=(const DirectoryLock&) = delete;
};

/// Which file a name refers to, and its size.
struct FileStamp
{
    std::uint64_t device = 0;
    std::uint64_t inode = 0;
    std::uint64_t bytes = 0;
};

/// The operating system's functions that storage uses. Tests replace them to inject errors and
/// power failures. Errors name the path and the system's reason. Thread-safe.
class Filesystem
{
public:
    Filesystem() = default;
    virtual ~Filesystem() = default;
    Filesystem(const Filesystem&) = delete;
    Filesystem& operator=(const Filesystem&) = delete;

    /// Creates the directory and its parents where they are missing, accessible to their owner
    /// only.
    virtual Result<void> makeDirectory(const std::string& path) = 0;

    /// Fails when any process, this one included, holds the lock.
    virtual Result<std::unique_ptr<DirectoryLock>> lock(const std::string& directory) = 0;

    /// The names in a directory, sorted.
    virtual Result<std::vector<std::string>> list(const std::string& directory) = 0;

    virtual Result<std::unique_ptr<File>>
    create(const std::string& path) = 0; ///< truncates it if it exists
    virtual Result<std::unique_ptr<File>> open(const std::string& path) = 0;
    virtual Result<Bytes> read(const std::string& path) = 0;
    virtual Result<std::uint64_t> size(const std::string& path) = 0;
    virtual Result<void> rename(const std::string& from, const std::string& to) = 0;
    virtual Result<void> remove(const std::string& path) = 0;

    /// The bytes that can still be written there; nothing if that is not known.
    virtual std::optional<std::uint64_t> availableBytes(const std::string& /*directory*/)
    {
        return std::nullopt;
    }

    /// Nothing if there is no such file. The default is for files that never change unasked.
    virtual Result<std::optional<FileStamp>> stamp(const std::string& /*path*/)
    {
        return std::optional(FileStamp{});
    }

    /// Makes created, renamed and removed names durable.
    virtual Result<void> syncDirectory(const std::string& directory) = 0;
};

/// The operating system's own.
Filesystem& posixFilesystem();

/// Replaces a small file durably. After a crash it has its old or its new content.
Result<void> replaceFile(Filesystem&, const std::string& directory, const std::string& name,
                         BytesView content);

/// Whether the directory has an entry of that name.
Result<bool> hasFile(Filesystem&, const std::string& directory, const std::string& name);

} // namespace lightcone::real::cluster

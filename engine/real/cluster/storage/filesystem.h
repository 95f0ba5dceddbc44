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

/// An open file. Positions and sizes are in bytes.
class File
{
public:
    static constexpr std::size_t blockBytes = 4096;

    File() = default;
    virtual ~File() = default;
    File(const File&) = delete;
    File& operator=(const File&) = delete;

    /// Writes all the bytes or fails. The bytes are durable after the next sync().
    virtual Result<void> writeAt(std::uint64_t position, BytesView bytes) = 0;

    /// Makes the written data durable, and the file size as far as reading needs it (fdatasync).
    virtual Result<void> sync() = 0;

    /// Makes later writes bypass the page cache, if the file system allows it. The position, size
    /// and memory address of those writes should be multiples of blockBytes.
    virtual void bypassCache() { }
};

constexpr const char* lockName = "lock";

/// Holds an exclusive lock on a directory for the lifetime of this object.
class DirectoryLock
{
public:
    DirectoryLock() = default;
    virtual ~DirectoryLock() = default;
    DirectoryLock(const DirectoryLock&) = delete;
    DirectoryLock& operator=(const DirectoryLock&) = delete;
};

/// The identity and size of the file that a path refers to.
struct FileStamp
{
    std::uint64_t device = 0;
    std::uint64_t inode = 0;
    std::uint64_t bytes = 0;
};

/// The file system calls that the storage code uses. Tests replace them to inject errors and power
/// failures. Errors include the path and the operating system's reason. Thread-safe.
class Filesystem
{
public:
    Filesystem() = default;
    virtual ~Filesystem() = default;
    Filesystem(const Filesystem&) = delete;
    Filesystem& operator=(const Filesystem&) = delete;

    /// Creates the directory and any missing parents, accessible only to their owner.
    virtual Result<void> makeDirectory(const std::string& path) = 0;

    /// Locks the directory. Fails if any process, including this one, already holds the lock.
    virtual Result<std::unique_ptr<DirectoryLock>> lock(const std::string& directory) = 0;

    /// Returns the sorted names of the directory's entries.
    virtual Result<std::vector<std::string>> list(const std::string& directory) = 0;

    virtual Result<std::unique_ptr<File>>
    create(const std::string& path) = 0; ///< truncates an existing file
    virtual Result<std::unique_ptr<File>> open(const std::string& path) = 0;
    virtual Result<Bytes> read(const std::string& path) = 0;
    virtual Result<std::uint64_t> size(const std::string& path) = 0;
    virtual Result<void> rename(const std::string& from, const std::string& to) = 0;
    virtual Result<void> remove(const std::string& path) = 0;

    /// Returns how many bytes can still be written to the directory, or nullopt if that is unknown.
    virtual std::optional<std::uint64_t> availableBytes(const std::string& /*directory*/)
    {
        return std::nullopt;
    }

    /// Returns the file's identity and size, or nullopt if the file does not exist. The default
    /// implementation suits file systems whose files are never changed from outside.
    virtual Result<std::optional<FileStamp>> stamp(const std::string& /*path*/)
    {
        return std::optional(FileStamp{});
    }

    /// Makes the creation, renaming and removal of files in the directory durable.
    virtual Result<void> syncDirectory(const std::string& directory) = 0;
};

/// Returns the operating system's real file system.
Filesystem& posixFilesystem();

/// Replaces a small file durably. After a crash, the file has either its old or its new content.
Result<void> replaceFile(Filesystem&, const std::string& directory, const std::string& name,
                         BytesView content);

/// Returns whether the directory has an entry with this name.
Result<bool> hasFile(Filesystem&, const std::string& directory, const std::string& name);

} // namespace lightcone::real::cluster

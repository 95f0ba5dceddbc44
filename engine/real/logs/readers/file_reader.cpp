#include "engine/real/logs/readers/log_reader.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

namespace lightcone::real::logs {
namespace {

/// Returns true if `copy` is a rotated name of `original`, such as a.log.1 or a.log-20260301.
/// a.log.1.gz does not count, because compression may change the modification time.
bool isNumberedCopy(std::string_view copy, std::string_view original)
{
    return copy.size() > original.size() + 1 && copy.starts_with(original)
        && (copy[original.size()] == '.' || copy[original.size()] == '-')
        && copy.find_first_not_of("0123456789.-", original.size()) == copy.npos;
}

/// Follows a path, like `tail -F`.
class GrowingFileReader final : public LogReader
{
public:
    GrowingFileReader(const std::string& path, bool inFolder, FileFingerprints& known,
                      LineSink& sink)
        : LogReader(path, sink)
        , m_inFolder(inFolder)
        , m_known(known)
    {
    }

private:
    using FileStatus = struct stat;
    static constexpr std::size_t fingerprintBytes = 1024;
    static constexpr std::size_t maxFingerprints = 4096;
    static constexpr off_t maxBacklog = 8 << 20;
    /// How long to wait for a truncation. logrotate's `copytruncate` first copies a file, and then
    /// truncates the original.
    static constexpr std::chrono::seconds maxCopyTime{1};

    Activity readMore() override
    {
        // Check the path before reading the open file. If a new file at the path already has
        // content, the old file is complete, so the read below misses no lines.
        FileStatus named{};
        const int error = ::stat(name().c_str(), &named) == 0 ? 0 : errno;
        checkRotatedFile();
        const bool isCurrent = error == 0 && m_inode == std::pair(named.st_dev, named.st_ino);
        FileStatus opened{};
        if (::fstat(m_file.number(), &opened) == 0 && readBlock(opened.st_size, isCurrent)) {
            return Activity::Busy;
        }
        if (error != 0) {
            if (m_inFolder && (m_isIgnored || opened.st_nlink == 0)) {
                dropPartialLine();
                dropSplitLines();
                report(State::Ended, "the file was removed");
                return Activity::Ended;
            }
            report(State::Unreachable,
                   error == ENOENT ? "waiting for the file to appear" : std::strerror(error));
        } else if (!S_ISREG(named.st_mode)) {
            report(State::Refused, "expected a file, a folder or a pipe");
        } else if (!m_file.isOpen() || (!isCurrent && named.st_size > 0)) {
            return reopen();
        } else if (state() == State::Unreachable) {
            setState(State::Connected, {});
        }
        return Activity::Idle;
    }

    /// Sets the log's state. A file that was found in a folder gets a state, and thus a row in the
    /// list of logs, only once it turns out to be a log.
    void report(State now, std::string why)
    {
        if (!m_inFolder || state()) {
            setState(now, std::move(why));
        }
    }

    Activity reopen()
    {
        support::process::Descriptor file(
            ::open(name().c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
        FileStatus status{};
        if (!file.isOpen() || ::fstat(file.number(), &status) != 0) {
            setState(State::Unreachable, std::strerror(errno));
            return Activity::Idle;
        }
        std::swap(m_file, file);
        m_inode = {status.st_dev, status.st_ino};
        report(State::Connected, {});
        // rsync and editors replace a file with a longer copy. So assume a rotation only if the new
        // file lacks the bytes that were read last.
        if (bytesAt(m_offset - std::ssize(m_tail), m_tail.size()) != m_tail) {
            const bool hasSkipped = !m_inFolder && hasRotatedCopyNewerThan(file);
            if (hasSkipped) {
                dropSplitLines();
            }
            if (!m_isIgnored) {
                m_rotated = {std::move(file), m_offset, lineCount()};
            }
            rewind(hasSkipped ? fmt::format("the file was rotated more than once after line {}, so "
                                            "lines may be missing",
                                            lineCount())
                              : fmt::format("the file was rotated after line {}", lineCount()));
        } else if (m_offset > 0 && !m_isIgnored) {
            remember(bytesAt(0, fingerprintBytes));
        }
        return Activity::Busy;
    }

    /// Returns true if a file such as a.log.1 was modified after `previous`. That file was then
    /// created and rotated between two polls, so its lines were missed.
    [[nodiscard]] bool hasRotatedCopyNewerThan(const support::process::Descriptor& previous) const
    {
        const auto modifiedAt = [](const FileStatus& status) {
            return std::pair(status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
        };
        FileStatus old{};
        if (::fstat(previous.number(), &old) != 0) {
            return false;
        }
        std::error_code error;
        const auto path = std::filesystem::absolute(name(), error);
        for (std::filesystem::directory_iterator entry(path.parent_path(), error), end;
             !error && entry != end; entry.increment(error)) {
            const auto copy = entry->path().string();
            FileStatus status{};
            if (isNumberedCopy(copy, path.string()) && ::stat(copy.c_str(), &status) == 0
                && status.st_size > 0 && modifiedAt(status) > modifiedAt(old)) {
                return true;
            }
        }
        return false;
    }

    /// Reports missing lines if a second writer still appends to the rotated file. Those lines are
    /// not read, because they would appear after newer lines and could show a decreasing term.
    void checkRotatedFile()
    {
        FileStatus status{};
        if (!m_rotated.file.isOpen() || ::fstat(m_rotated.file.number(), &status) != 0) {
            return;
        }
        if (status.st_size > m_rotated.size) {
            reportRemark(fmt::format("lines are missing after line {}: the rotated file has grown",
                                     m_rotated.lineCount));
        }
        if (status.st_size > m_rotated.size || status.st_nlink == 0) {
            m_rotated.file.close();
        }
    }

    void rewind(std::string remark)
    {
        if (hasPartialLine()) {
            dropSplitLines(); // The partial line may have been a piece of a split line.
        }
        dropPartialLine();
        if (!m_isIgnored) {
            reportRemark(std::move(remark));
        }
        m_offset = 0;
        m_tail.clear();
        m_fingerprint.reset();
        m_undecidedSince.reset();
    }

    /// Reads the next block. Returns true if more data may be available at once. `isCurrent` is
    /// true if the path still refers to the open file.
    bool readBlock(off_t size, bool isCurrent)
    {
        if (m_offset == 0 && (size == 0 || !begin(size, isCurrent))) {
            return false;
        }
        // Read the last bytes again to detect a truncation. The file's size does not reveal a
        // truncation if the file has grown again since.
        const auto fresh = std::clamp<off_t>(size - m_offset, 0, blockBytes);
        const auto bytes =
            bytesAt(m_offset - std::ssize(m_tail), m_tail.size() + static_cast<std::size_t>(fresh));
        if (!bytes.starts_with(m_tail)) {
            if (m_fingerprint) {
                m_fingerprint->wasTruncated = true;
            }
            dropSplitLines();
            rewind(fmt::format("the file was truncated after line {}, so lines may be missing",
                               lineCount()));
            return true;
        }
        const auto added = std::string_view(bytes).substr(m_tail.size());
        if (!m_isIgnored) {
            feed(added);
        }
        m_offset += std::ssize(added);
        m_tail = bytes.substr(bytes.size() - std::min(bytes.size(), fingerprintBytes));
        if (m_fingerprint && !added.empty()) {
            m_fingerprint->offset = m_offset;
            m_fingerprint->tail = m_tail;
        }
        return !added.empty();
    }

    /// Decides where reading begins. Returns false if that cannot be decided yet.
    bool begin(off_t size, bool isCurrent)
    {
        const auto head = bytesAt(0, fingerprintBytes);
        if (head.empty()) {
            return false;
        }
        const auto input = makeInput(name(), head);
        const bool isText = input && !input->binary && !head.starts_with("\x1f\x8b");
        const auto beginsAlike = [&](const auto& each) {
            return each->path != name() && head.starts_with(each->head);
        };
        m_isIgnored = !isText || std::ranges::any_of(m_known, [&](const auto& each) {
            return beginsAlike(each) && isRotatedFrom(*each);
        });
        if (!m_isIgnored && m_inFolder && isCurrent && std::ranges::any_of(m_known, beginsAlike)) {
            m_undecidedSince = m_undecidedSince.value_or(Clock::now());
            if (Clock::now() - *m_undecidedSince < maxCopyTime) {
                return false;
            }
        }
        if (m_isIgnored) {
            report(isText ? State::Ended : State::Refused,
                   isText ? "the file was already read under another name"
                          : "expected plain text, found a compressed or binary file");
            m_offset = std::max<off_t>(0, size - std::ssize(head));
            return true;
        }
        remember(head);
        setState(State::Connected);
        if (size > maxBacklog && lineCount() == 0) {
            m_offset = size - maxBacklog;
            dropSplitLines();
            skipToNextLine();
            reportRemark("reading begins 8 MiB before the file's end");
        }
        return true;
    }

    /// Returns true if the open file is a rotated copy of `earlier`. Both files begin with the same
    /// bytes, but that is no proof, because the logs of two nodes may begin alike.
    [[nodiscard]] bool isRotatedFrom(const FileFingerprint& earlier) const
    {
        const auto addsSuffix = [](const std::string& copy, const std::string& original) {
            return copy.starts_with(original + '.') || copy.starts_with(original + '-');
        };
        if (earlier.inode == m_inode || addsSuffix(name(), earlier.path)) {
            return true;
        }
        // logrotate can copy a file to another folder (olddir) or to another name (extension). The
        // signs of a copy are a similar name, the same last bytes, and a truncation of the
        // original. Each sign can also occur with another node's log, so two are required.
        const bool hasName = addsSuffix(std::filesystem::path(name()).filename().string(),
                                        std::filesystem::path(earlier.path).filename().string());
        const bool hasEnd =
            bytesAt(earlier.offset - std::ssize(earlier.tail), earlier.tail.size()) == earlier.tail;
        return earlier.wasTruncated ? hasName || hasEnd : hasName && hasEnd;
    }

    void remember(const std::string& head)
    {
        m_fingerprint = std::make_shared<FileFingerprint>(
            FileFingerprint{name(), m_inode, head, m_offset, m_tail});
        m_known.push_back(m_fingerprint);
        if (m_known.size() > maxFingerprints) {
            m_known.pop_front();
        }
    }

    [[nodiscard]] std::string bytesAt(off_t offset, std::size_t count) const
    {
        std::string bytes(count, '\0');
        const auto got = ::pread(m_file.number(), bytes.data(), count, offset);
        bytes.resize(got > 0 ? static_cast<std::size_t>(got) : 0);
        return bytes;
    }

    struct RotatedFile
    {
        support::process::Descriptor file{};
        off_t size = 0; ///< the file's size when reading stopped
        std::uint64_t lineCount = 0;
    };

    bool m_inFolder;
    FileFingerprints& m_known;
    support::process::Descriptor m_file;
    std::pair<dev_t, ino_t> m_inode;
    off_t m_offset = 0;
    std::string m_tail; ///< the bytes before m_offset
    bool m_isIgnored = false;
    /// describes the open file; null if the file is ignored
    std::shared_ptr<FileFingerprint> m_fingerprint;
    /// When begin() started to wait in order to see whether the open file is a copy.
    std::optional<Clock::time_point> m_undecidedSince;
    RotatedFile m_rotated;
};

} // namespace

std::unique_ptr<LogReader> fileReader(const std::string& path, bool inFolder,
                                      FileFingerprints& known, LineSink& sink)
{
    return std::make_unique<GrowingFileReader>(path, inFolder, known, sink);
}

} // namespace lightcone::real::logs

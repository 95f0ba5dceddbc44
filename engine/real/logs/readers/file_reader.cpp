#include "engine/real/logs/readers/log_reader.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

namespace lightcone::real::logs {
namespace {

/// Follows a path, like `tail -F`.
class GrowingFileReader final : public LogReader
{
public:
    GrowingFileReader(const std::string& path, bool inFolder, std::deque<FileFingerprint>& known,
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

    Activity readMore() override
    {
        // Look at the path first: once a new file has content, the old one has all of its own.
        FileStatus named{};
        const int error = ::stat(name().c_str(), &named) == 0 ? 0 : errno;
        FileStatus opened{};
        if (::fstat(m_file.number(), &opened) == 0 && readBlock(opened.st_size)) {
            return Activity::Busy;
        }
        if (error != 0) {
            if (m_inFolder && (m_isIgnored || opened.st_nlink == 0)) {
                dropPartialLine();
                report(State::Ended, "the file was removed");
                return Activity::Ended;
            }
            report(State::Unreachable,
                   error == ENOENT ? "waiting for the file to appear" : std::strerror(error));
        } else if (!S_ISREG(named.st_mode)) {
            report(State::Refused, "expected a file, a folder or a pipe");
        } else if (!m_file.isOpen()
                   || (m_inode != std::pair(named.st_dev, named.st_ino) && named.st_size > 0)) {
            return reopen();
        } else if (state() == State::Unreachable) {
            setState(State::Connected, {});
        }
        return Activity::Idle;
    }

    /// A file in a folder has no row until it turns out to be a log.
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
        m_file = std::move(file);
        m_inode = {status.st_dev, status.st_ino};
        report(State::Connected, {});
        // rsync and editors replace a file with a longer copy, which is no rotation.
        if (bytesAt(m_offset - std::ssize(m_tail), m_tail.size()) != m_tail) {
            rewind("rotated");
        } else if (m_offset > 0 && !m_isIgnored) {
            remember(bytesAt(0, fingerprintBytes));
        }
        return Activity::Busy;
    }

    void rewind(std::string_view how)
    {
        dropPartialLine();
        if (!m_isIgnored) {
            reportRemark(fmt::format("the file was {} after line {}", how, lineCount()));
        }
        m_offset = 0;
        m_tail.clear();
    }

    /// Returns whether more may follow at once.
    bool readBlock(off_t size)
    {
        if (m_offset == 0 && (size == 0 || !begin(size))) {
            return false;
        }
        // The size misses a truncation if the file has grown again, so the tail is read twice.
        const auto fresh = std::clamp<off_t>(size - m_offset, 0, blockBytes);
        const auto bytes =
            bytesAt(m_offset - std::ssize(m_tail), m_tail.size() + static_cast<std::size_t>(fresh));
        if (!bytes.starts_with(m_tail)) {
            rewind("truncated");
            return true;
        }
        const auto added = std::string_view(bytes).substr(m_tail.size());
        if (!m_isIgnored) {
            feed(added);
        }
        m_offset += std::ssize(added);
        m_tail = bytes.substr(bytes.size() - std::min(bytes.size(), fingerprintBytes));
        return !added.empty();
    }

    /// Decides where reading begins. Returns false if the file has no content after all.
    bool begin(off_t size)
    {
        const auto head = bytesAt(0, fingerprintBytes);
        if (head.empty()) {
            return false;
        }
        const auto input = makeInput(name(), head);
        const bool isText = input && !input->binary && !head.starts_with("\x1f\x8b");
        m_isIgnored = !isText || wasRead(head);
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
            skipToNextLine();
            reportRemark("reading begins 8 MiB before the file's end");
        }
        return true;
    }

    /// Rotation renames a file, or copies it to a name with a suffix. Content alone does not tell,
    /// because the logs of two nodes may begin alike; nor does an inode, which is reused.
    [[nodiscard]] bool wasRead(const std::string& head) const
    {
        return std::ranges::any_of(m_known, [&](const FileFingerprint& each) {
            return each.path != name() && head.starts_with(each.head)
                && (each.inode == m_inode || name().starts_with(each.path + '.')
                    || name().starts_with(each.path + '-'));
        });
    }

    void remember(const std::string& head)
    {
        m_known.push_back({name(), m_inode, head});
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

    bool m_inFolder;
    std::deque<FileFingerprint>& m_known;
    support::process::Descriptor m_file;
    std::pair<dev_t, ino_t> m_inode;
    off_t m_offset = 0;
    std::string m_tail; ///< the bytes before m_offset
    bool m_isIgnored = false;
};

} // namespace

std::unique_ptr<LogReader> fileReader(const std::string& path, bool inFolder,
                                      std::deque<FileFingerprint>& known, LineSink& sink)
{
    return std::make_unique<GrowingFileReader>(path, inFolder, known, sink);
}

} // namespace lightcone::real::logs

#include "engine/core/output_file.h"

#include "engine/core/held_signals.h"

#include <atomic>
#include <cerrno>
#include <charconv>
#include <fcntl.h>
#include <optional>
#include <poll.h>
#include <streambuf>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <system_error>
#include <tuple>
#include <unistd.h>
#include <utility>
#include <vector>

namespace lightcone {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t bufferSize = std::size_t{1} << 18;
constexpr mode_t privateMode = 0600;

std::string reason(int error)
{
    return error == ENOSPC || error == EDQUOT ? "the disk is full"
                                              : std::generic_category().message(error);
}

/// Writes all bytes. Returns 0, or an errno value on failure.
int writeAll(int descriptor, const char* bytes, std::size_t count)
{
    while (count > 0) {
        const auto written = ::write(descriptor, bytes, count);
        if (written < 0) {
            if (errno == EAGAIN) { // another program made the descriptor non-blocking
                pollfd ready{descriptor, POLLOUT, 0};
                ::poll(&ready, 1, -1);
                continue;
            }
            if (errno == EINTR) {
                continue;
            }
            return errno;
        }
        bytes += written;
        count -= static_cast<std::size_t>(written);
    }
    return 0;
}

} // namespace

namespace detail {

/// A descriptor that closes itself.
class Descriptor
{
public:
    explicit Descriptor(int number = -1)
        : m_number(number)
    {
    }
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    ~Descriptor() { close(); }

    [[nodiscard]] int number() const { return m_number; }
    [[nodiscard]] bool isOpen() const { return m_number >= 0; }

    void take(int number)
    {
        close();
        m_number = number;
    }

    /// Closes the descriptor, and returns 0 or an errno value. Some file systems report a full disk
    /// only on close.
    int close()
    {
        const auto number = std::exchange(m_number, -1);
        return number >= 0 && ::close(number) != 0 ? errno : 0;
    }

private:
    int m_number;
};

/// Buffers what is written to a descriptor, and remembers the first error.
class DescriptorBuffer final : public std::streambuf
{
public:
    explicit DescriptorBuffer(const Descriptor& out)
        : m_out(out)
        , m_bytes(bufferSize)
    {
        setp(m_bytes.data(), m_bytes.data() + m_bytes.size());
    }

    [[nodiscard]] int error() const { return m_error; }

protected:
    int_type overflow(int_type next) override
    {
        if (sync() != 0) {
            return traits_type::eof();
        }
        if (!traits_type::eq_int_type(next, traits_type::eof())) {
            sputc(traits_type::to_char_type(next));
        }
        return traits_type::not_eof(next);
    }

    int sync() override
    {
        const auto count = static_cast<std::size_t>(pptr() - pbase());
        if (m_error == 0) {
            m_error = writeAll(m_out.number(), pbase(), count);
        }
        setp(m_bytes.data(), m_bytes.data() + m_bytes.size());
        return m_error == 0 ? 0 : -1;
    }

private:
    const Descriptor& m_out;
    std::vector<char> m_bytes;
    int m_error = 0;
};

} // namespace detail

namespace {

fs::path folderOf(const fs::path& path)
{
    return path.has_parent_path() ? path.parent_path() : fs::path(".");
}

/// Returns true if the path names a file descriptor, such as /proc/self/fd/1 or /dev/fd/63. Such a
/// link must not be resolved, because its target may not be a path, for example "pipe:[123]".
bool namesDescriptor(const fs::path& path)
{
    std::error_code error;
    const auto folder = fs::canonical(folderOf(path), error);
    return folder.filename() == "fd"
        && (folder.string().starts_with("/proc/") || folder == "/dev/fd");
}

/// Opens a path for which namesDescriptor() is true. A descriptor of this process is duplicated
/// instead of reopened, which keeps its file offset and also works for a socket.
int openDescriptor(const fs::path& path)
{
    std::error_code error;
    const auto name = path.filename().string();
    int number = -1;
    std::from_chars(name.data(), name.data() + name.size(), number);
    if (!fs::equivalent(folderOf(path), "/proc/self/fd", error)) {
        return ::open(path.c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
    }
    // Accept only inherited, writable descriptors. A close-on-exec descriptor was not inherited,
    // and is one of this program's own files.
    if (::fcntl(number, F_GETFD) != 0 || (::fcntl(number, F_GETFL) & O_ACCMODE) == O_RDONLY) {
        errno = EBADF;
        return -1;
    }
    return ::fcntl(number, F_DUPFD_CLOEXEC, 0);
}

/// Follows symbolic links and returns the final path, even if that file does not exist yet. Stops
/// at a path that names a descriptor. Returns nullopt if the links form a cycle.
std::optional<fs::path> endOfLinks(fs::path path)
{
    constexpr int maxLinks = 40; // the same limit as in Linux
    for (int i = 0; i < maxLinks; ++i) {
        std::error_code error;
        const auto next = fs::read_symlink(path, error);
        if (error || namesDescriptor(path)) {
            return path;
        }
        path = next.is_absolute() ? next : path.parent_path() / next;
    }
    return std::nullopt;
}

/// Copies the POSIX ACL of `from` to `to`, replacing the ACL that `to` inherited from its folder.
/// Returns 0 or an errno value.
int copyAccessList(const fs::path& from, int to)
{
    constexpr const char* name = "system.posix_acl_access";
    constexpr std::size_t maxAttributeBytes = 65536; // the same limit as in Linux
    std::vector<char> list(maxAttributeBytes);
    const auto size = ::getxattr(from.c_str(), name, list.data(), list.size());
    if (size <= 0) {
        ::fremovexattr(to, name);
        return 0;
    }
    return ::fsetxattr(to, name, list.data(), static_cast<std::size_t>(size), 0) == 0 ? 0 : errno;
}

/// Returns 0 or an errno value. Ignores the error of a file system without permissions: FAT fails
/// with EPERM, and others report that the call is unsupported.
int setMode(int file, mode_t mode)
{
    const bool hasMode = ::fchmod(file, mode) == 0;
    return hasMode || errno == EOPNOTSUPP || errno == ENOSYS || errno == EPERM ? 0 : errno;
}

/// Replaces the content of `to` with the first `size` bytes of `from`. Returns 0 or an errno value.
int copyAll(int from, int to, off_t size)
{
    std::vector<char> bytes(bufferSize);
    for (off_t at = 0; at < size;) {
        const auto count = ::pread(from, bytes.data(), bytes.size(), at);
        if (count <= 0) {
            return count < 0 ? errno : EIO;
        }
        if (const auto error = writeAll(to, bytes.data(), static_cast<std::size_t>(count))) {
            return error;
        }
        at += count;
    }
    return ::ftruncate(to, size) != 0 || ::fsync(to) != 0 ? errno : 0;
}

} // namespace

class OutputFile::Inside
{
public:
    Inside(fs::path shown, FileAccess access)
        : m_shown(std::move(shown))
        , m_access(access)
        , m_buffer(m_out)
        , m_stream(&m_buffer)
    {
    }

    Result<void> open()
    {
        auto target = endOfLinks(m_shown);
        if (!target) {
            return failed("is a broken symbolic link");
        }
        m_target = std::move(*target);
        Status old{};
        const bool exists = ::stat(m_target.c_str(), &old) == 0;
        if (exists && S_ISDIR(old.st_mode)) {
            return failed("is a folder: expected a file");
        }
        m_isDirect = isWrittenDirectly(m_target);
        if (m_isDirect) {
            m_out.take(namesDescriptor(m_target) ? openDescriptor(m_target)
                                                 : ::open(m_target.c_str(), O_WRONLY | O_CLOEXEC));
            return m_out.isOpen() ? Result<void>() : cannotWrite(errno);
        }
        if (exists && ::access(m_target.c_str(), W_OK) != 0) {
            return cannotWrite(errno);
        }
        m_old = exists ? std::optional(old) : std::nullopt;
        const auto error = createWithoutName();
        return error == 0 ? Result<void>() : cannotWrite(error);
    }

    std::ostream& stream() { return m_stream; }
    [[nodiscard]] const fs::path& shown() const { return m_shown; }
    void makePrivate() { m_access = FileAccess::Private; }

    Result<void> finish()
    {
        m_stream.flush();
        if (m_buffer.error() != 0) {
            return unfinished(m_buffer.error());
        }
        if (!m_stream) {
            discard();
            return failed("could not be written");
        }
        if (m_isDirect) {
            const auto error = m_out.close();
            return error == 0 ? Result<void>() : unfinished(error);
        }
        if (const auto error = isPrivate() ? setMode(m_out.number(), privateMode) : 0; error != 0) {
            return unfinished(error);
        }
        Status whole{};
        if (::fsync(m_out.number()) != 0 || ::fstat(m_out.number(), &whole) != 0) {
            return unfinished(errno);
        }
        const HeldSignals held;
        return m_old && m_old->st_nlink > 1 ? fillOld(whole.st_size) : replaceOld(whole.st_size);
    }

    void discard()
    {
        m_out.close();
        removeHiddenName();
    }

private:
    using Status = struct stat;

    [[nodiscard]] bool isPrivate() const { return m_access == FileAccess::Private; }

    // In the functions below, an int result is 0 on success and an errno value on failure.

    /// Creates the new file without a name, so that the kernel removes it however the process ends.
    int createWithoutName()
    {
#ifdef O_TMPFILE
        m_out.take(::open(folderOf(m_target).c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, firstMode()));
        if (m_out.isOpen()) {
            return inheritRights(m_out);
        }
#endif
        const HeldSignals held;
        const auto error = createHidden(m_out);
        removeHiddenName();
        return error;
    }

    /// Gives the new file a hidden name next to the target. If the file system cannot link the
    /// unnamed file, copies the content into a new hidden file.
    int giveHiddenName(off_t size)
    {
        const auto self = "/proc/self/fd/" + std::to_string(m_out.number());
        const auto link = [&](const char* name) {
            return ::linkat(AT_FDCWD, self.c_str(), AT_FDCWD, name, AT_SYMLINK_FOLLOW) == 0;
        };
        if (takeHiddenName(link) == 0) {
            return 0;
        }
        detail::Descriptor copy;
        auto error = createHidden(copy);
        error = error != 0 ? error : copyAll(m_out.number(), copy.number(), size);
        return error != 0 ? error : copy.close();
    }

    int createHidden(detail::Descriptor& file)
    {
        const auto error = takeHiddenName([&](const char* name) {
            file.take(::open(name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, firstMode()));
            return file.isOpen();
        });
        return error != 0 ? error : inheritRights(file);
    }

    /// Calls make(name) with successive hidden names until it finds a name that is not taken.
    template <class Make>
    int takeHiddenName(Make make)
    {
        static std::atomic<unsigned> count{0};
        const auto stem = "." + m_target.filename().string().substr(0, 200) + "."
            + std::to_string(::getpid()) + ".";
        while (true) {
            auto name = folderOf(m_target) / (stem + std::to_string(count++));
            if (make(name.c_str())) {
                m_hidden = std::move(name);
                return 0;
            }
            if (errno != EEXIST) {
                return errno;
            }
        }
    }

    void removeHiddenName()
    {
        if (!m_hidden.empty()) {
            ::unlink(std::exchange(m_hidden, {}).c_str());
        }
    }

    [[nodiscard]] mode_t firstMode() const { return m_old || isPrivate() ? privateMode : 0666; }

    [[nodiscard]] int inheritRights(const detail::Descriptor& file) const
    {
        if (!m_old) {
            return 0;
        }
        // Keep the old file's owner if possible, or else at least its group. If the owner changes,
        // the setuid, setgid and sticky bits are dropped.
        const bool keepsOwner = ::fchown(file.number(), m_old->st_uid, m_old->st_gid) == 0;
        if (!keepsOwner) {
            std::ignore = ::fchown(file.number(), static_cast<uid_t>(-1), m_old->st_gid);
        }
        if (isPrivate()) {
            return 0;
        }
        if (const auto error = copyAccessList(m_target, file.number()); error != 0) {
            return error;
        }
        return setMode(file.number(), m_old->st_mode & (keepsOwner ? 07777 : 0777));
    }

    Result<void> replaceOld(off_t size)
    {
        auto error = giveHiddenName(size);
        error = error != 0 ? error : m_out.close();
        if (error != 0) {
            return unfinished(error);
        }
        if (::rename(m_hidden.c_str(), m_target.c_str()) != 0) {
            return unfinished(errno);
        }
        m_hidden.clear();
        // The rename is durable only after the folder is synced.
        const detail::Descriptor opened(
            ::open(folderOf(m_target).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (opened.isOpen()) {
            ::fsync(opened.number());
        }
        return {};
    }

    /// Copies the new content into the old file, because a rename would leave the file's other hard
    /// links with the old content. If the copy fails, the new content remains under the hidden
    /// name.
    Result<void> fillOld(off_t size)
    {
        if (const auto error = giveHiddenName(size); error != 0) {
            return unfinished(error);
        }
        const detail::Descriptor to(::open(m_target.c_str(), O_WRONLY | O_CLOEXEC));
        if (!to.isOpen()) {
            return unfinished(errno);
        }
        // This fails for another user's file, which must then not receive the content.
        if (isPrivate() && ::fchmod(to.number(), privateMode) != 0) {
            return unfinished(errno);
        }
        // Reserve the space first, so that a full disk is noticed before the old content changes.
        const auto reserved =
            size == 0 || ::fallocate(to.number(), FALLOC_FL_KEEP_SIZE, 0, size) == 0 ? 0 : errno;
        if (reserved != 0 && reserved != EOPNOTSUPP) {
            return unfinished(reserved);
        }
        if (const auto error = copyAll(m_out.number(), to.number(), size); error != 0) {
            const auto whereItIs = std::exchange(m_hidden, {});
            return failed("could not be written: " + reason(error) + "; the complete new file is "
                          + whereItIs.string());
        }
        discard();
        return {};
    }

    [[nodiscard]] Error failed(std::string message) const
    {
        return Error{std::move(message), m_shown.string()};
    }

    [[nodiscard]] Error cannotWrite(int error) const
    {
        return failed("cannot be written: " + reason(error));
    }

    Error unfinished(int error)
    {
        discard();
        return failed("could not be written: " + reason(error)
                      + (m_old ? "; the old file is unchanged" : ""));
    }

    fs::path m_shown; ///< the path as the caller gave it
    FileAccess m_access;
    fs::path m_target; ///< the path after following symbolic links
    fs::path m_hidden; ///< the new file's temporary name; set only while signals are held
    std::optional<Status> m_old; ///< the status of the file that is replaced
    bool m_isDirect = false;
    detail::Descriptor m_out;
    detail::DescriptorBuffer m_buffer;
    std::ostream m_stream;
};

OutputFile::OutputFile(std::unique_ptr<Inside> inside)
    : m_inside(std::move(inside))
{
}
OutputFile::OutputFile(OutputFile&&) noexcept = default;
OutputFile& OutputFile::operator=(OutputFile&&) noexcept = default;
OutputFile::~OutputFile() = default;

Result<OutputFile> OutputFile::open(const fs::path& path, FileAccess access)
{
    auto inside = std::make_unique<Inside>(path, access);
    if (const auto opened = inside->open(); !opened) {
        return opened.error();
    }
    return OutputFile(std::move(inside));
}

std::ostream& OutputFile::stream()
{
    return m_inside->stream();
}

void OutputFile::makePrivate()
{
    m_inside->makePrivate();
}

Result<void> OutputFile::finish()
{
    return m_inside->finish();
}

Result<void> OutputFile::finish(const Result<void>& written)
{
    if (written || !stream()) {
        return finish();
    }
    m_inside->discard();
    auto error = written.error();
    if (error.file.empty()) {
        error.file = m_inside->shown().string();
    }
    return error;
}

Result<void> writeFile(const fs::path& path, std::string_view bytes, FileAccess access)
{
    auto file = OutputFile::open(path, access);
    if (!file) {
        return file.error();
    }
    file->stream().write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    return file->finish();
}

bool isSameFile(const fs::path& a, const fs::path& b)
{
    std::error_code error;
    return fs::is_regular_file(a, error) && fs::equivalent(a, b, error);
}

bool isWrittenDirectly(const fs::path& path)
{
    std::error_code error;
    const auto target = endOfLinks(path);
    return target && (namesDescriptor(*target) || fs::is_other(*target, error));
}

} // namespace lightcone

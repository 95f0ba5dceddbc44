#include "engine/core/output_file.h"

#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <optional>
#include <streambuf>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>
#include <vector>

namespace lightcone {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t bufferSize = std::size_t{1} << 18;

std::string reason(int error)
{
    return error == ENOSPC || error == EDQUOT ? "the disk is full"
                                              : std::generic_category().message(error);
}

/// Writes all bytes; the result is an errno or 0.
int writeAll(int descriptor, const char* bytes, std::size_t count)
{
    while (count > 0) {
        const auto written = ::write(descriptor, bytes, count);
        if (written < 0) {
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

    /// Some file systems report a full disk only here.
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

/// Resolves the symbolic links of a path, even if the target does not exist yet. Returns nothing if
/// the links form a cycle.
std::optional<fs::path> endOfLinks(fs::path path)
{
    constexpr int mostLinks = 40; // as Linux
    for (int i = 0; i < mostLinks; ++i) {
        std::error_code error;
        const auto next = fs::read_symlink(path, error);
        if (error) {
            return path;
        }
        path = next.is_absolute() ? next : path.parent_path() / next;
    }
    return std::nullopt;
}

/// Replaces a file's content by that of another one; the result is an errno or 0.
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
    explicit Inside(fs::path shown)
        : m_shown(std::move(shown))
        , m_buffer(m_out)
        , m_stream(&m_buffer)
    {
    }
    Inside(const Inside&) = delete;
    Inside& operator=(const Inside&) = delete;
    ~Inside() { discard(); }

    Result<void> open()
    {
        auto target = endOfLinks(m_shown);
        if (!target) {
            return failed("is a symbolic link that leads nowhere");
        }
        m_target = std::move(*target);
        struct stat old
        {
        };
        const bool exists = ::stat(m_target.c_str(), &old) == 0;
        if (exists && S_ISDIR(old.st_mode)) {
            return failed("is a folder: expected a file");
        }
        if (exists && !S_ISREG(old.st_mode)) {
            m_out.take(::open(m_target.c_str(), O_WRONLY | O_CLOEXEC));
            return m_out.isOpen() ? Result<void>() : cannotWrite(errno);
        }
        if (exists && ::access(m_target.c_str(), W_OK) != 0) {
            return cannotWrite(errno);
        }
        m_hasOtherNames = exists && old.st_nlink > 1;
        return create(exists ? &old : nullptr);
    }

    std::ostream& stream() { return m_stream; }
    [[nodiscard]] const fs::path& shown() const { return m_shown; }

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
        if (m_part.empty()) {
            const auto error = m_out.close();
            return error == 0 ? Result<void>() : unfinished(error);
        }
        if (::fsync(m_out.number()) != 0) {
            return unfinished(errno);
        }
        return m_hasOtherNames ? fillOld() : replaceOld();
    }

    void discard()
    {
        m_out.close();
        if (!m_part.empty()) {
            ::unlink(m_part.c_str());
            m_part.clear();
        }
    }

private:
    Result<void> create(const struct stat* old)
    {
        const auto folder = m_target.has_parent_path() ? m_target.parent_path() : fs::path(".");
        auto name =
            (folder / ("." + m_target.filename().string().substr(0, 200) + ".XXXXXX")).string();
        m_out.take(::mkostemp(name.data(), O_CLOEXEC));
        if (!m_out.isOpen()) {
            return cannotWrite(errno);
        }
        m_part = name;
        auto mode = old != nullptr ? old->st_mode & 07777 : mode_t{0666};
        if (old == nullptr) {
            const auto mask = ::umask(0);
            ::umask(mask);
            mode &= ~mask;
        } else if (::fchown(m_out.number(), old->st_uid, old->st_gid) != 0) {
            mode &= 0777; // the new owner must not get the old one's special bits
        }
        return ::fchmod(m_out.number(), mode) == 0 ? Result<void>() : cannotWrite(errno);
    }

    Result<void> replaceOld()
    {
        if (const auto error = m_out.close(); error != 0) {
            return unfinished(error);
        }
        if (::rename(m_part.c_str(), m_target.c_str()) != 0) {
            return unfinished(errno);
        }
        m_part.clear();
        // The rename is durable only after the folder is synced.
        const auto folder = m_target.has_parent_path() ? m_target.parent_path() : fs::path(".");
        const detail::Descriptor opened(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
        if (opened.isOpen()) {
            ::fsync(opened.number());
        }
        return {};
    }

    /// Replacing a file would leave its other hard links with the old content.
    Result<void> fillOld()
    {
        const detail::Descriptor from(::open(m_part.c_str(), O_RDONLY | O_CLOEXEC));
        detail::Descriptor to(::open(m_target.c_str(), O_WRONLY | O_CLOEXEC));
        struct stat whole
        {
        };
        if (!from.isOpen() || !to.isOpen() || ::fstat(from.number(), &whole) != 0) {
            return unfinished(errno);
        }
        // Reserves the room first, so that a full disk is noticed before the old content changes.
        const auto reserved = whole.st_size == 0
                || ::fallocate(to.number(), FALLOC_FL_KEEP_SIZE, 0, whole.st_size) == 0
            ? 0
            : errno;
        if (reserved != 0 && reserved != EOPNOTSUPP) {
            return unfinished(reserved);
        }
        if (const auto error = copyAll(from.number(), to.number(), whole.st_size); error != 0) {
            const auto whereItIs = std::exchange(m_part, {});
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
        const bool replaces = !m_part.empty();
        discard();
        std::error_code ignored;
        return failed(
            "could not be written: " + reason(error)
            + (replaces && fs::exists(m_target, ignored) ? "; the old file is unchanged" : ""));
    }

    fs::path m_shown; ///< as the caller names it
    fs::path m_target; ///< at the end of its links
    fs::path m_part; ///< the new file; empty if the target is written directly
    bool m_hasOtherNames = false;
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

Result<OutputFile> OutputFile::open(const fs::path& path)
{
    auto inside = std::make_unique<Inside>(path);
    if (const auto opened = inside->open(); !opened) {
        return opened.error();
    }
    return OutputFile(std::move(inside));
}

std::ostream& OutputFile::stream()
{
    return m_inside->stream();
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

Result<void> writeFile(const fs::path& path, std::string_view bytes)
{
    auto file = OutputFile::open(path);
    if (!file) {
        return file.error();
    }
    file->stream().write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    return file->finish();
}

bool isSameFile(const fs::path& a, const fs::path& b)
{
    std::error_code error;
    return fs::equivalent(a, b, error) && !error;
}

} // namespace lightcone

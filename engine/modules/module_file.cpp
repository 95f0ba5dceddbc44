#include "engine/modules/module_file.h"

#include <algorithm>
#include <cstring>
#include <dlfcn.h>
#include <fcntl.h>
#include <fstream>
#include <link.h>
#include <sys/mman.h>
#include <unistd.h>

namespace lightcone::modules {

namespace {

/// Maps a file into memory. The bytes are empty if the file cannot be read.
class MappedFile
{
public:
    explicit MappedFile(const std::filesystem::path& path)
    {
        std::error_code error;
        const auto size = std::filesystem::file_size(path, error);
        const int file = error ? -1 : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
        if (file < 0) {
            return;
        }
        if (void* at = ::mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0); at != MAP_FAILED) {
            m_bytes = {static_cast<const char*>(at), size};
        }
        ::close(file);
    }
    MappedFile(const MappedFile&) = delete;
    MappedFile& operator=(const MappedFile&) = delete;
    ~MappedFile()
    {
        if (!m_bytes.empty()) {
            ::munmap(const_cast<char*>(m_bytes.data()), m_bytes.size());
        }
    }

    [[nodiscard]] std::string_view bytes() const { return m_bytes; }

private:
    std::string_view m_bytes;
};

/// Returns true if the bytes are an ELF file that is not truncated. Loading a truncated library
/// would crash the process.
bool isWholeLibrary(std::string_view bytes)
{
    ElfW(Ehdr) head{};
    if (bytes.size() < sizeof head || !bytes.starts_with(ELFMAG)) {
        return false;
    }
    std::memcpy(&head, bytes.data(), sizeof head);
    return head.e_shoff <= bytes.size()
        && std::size_t{head.e_shnum} * head.e_shentsize <= bytes.size() - head.e_shoff;
}

/// Removes the text up to the next ';' or the end of the mark, and returns it.
std::string takeField(std::string_view& mark)
{
    const auto field = mark.substr(0, mark.find(';'));
    mark.remove_prefix(std::min(field.size() + 1, mark.size()));
    return std::string(field);
}

} // namespace

// Every module contains the marker string "lightcone protocol module;NAME;HEADERS;ABI".
Result<std::string> readProtocolName(const std::filesystem::path& file)
{
    constexpr std::size_t longestMark = 400;
    const auto refuse = [&file](std::string why) { return Error{std::move(why), file.string()}; };
    const MappedFile mapped(file);
    const auto bytes = mapped.bytes();
    if (bytes.empty()) {
        return refuse(
            "the module cannot be read: expected a file built by lightcone_add_protocol()");
    }
    // Build the prefix from two parts, so that the engine's own binary does not contain the marker.
    const auto beginning = std::string("lightcone protocol module") + ';';
    const void* found = isWholeLibrary(bytes)
        ? ::memmem(bytes.data(), bytes.size(), beginning.data(), beginning.size())
        : nullptr;
    if (found == nullptr) {
        return refuse("this is not a complete protocol module: expected a file built by "
                      "lightcone_add_protocol()");
    }
    const auto at = static_cast<std::size_t>(static_cast<const char*>(found) - bytes.data());
    auto mark = bytes.substr(at + beginning.size(), longestMark);
    mark = mark.substr(0, mark.find('\0'));
    const auto name = takeField(mark);
    if (takeField(mark) != headersHash()) {
        return refuse("the module was built with the headers of another Lightcone version: rebuild "
                      "it with the headers of this version");
    }
    if (mark != LIGHTCONE_ABI) {
        return refuse("the module was built with " + std::string(mark)
                      + ": expected " LIGHTCONE_ABI);
    }
    return Result<std::string>(boost::system::in_place_value, name);
}

Result<const void*> callEntryPoint(const std::filesystem::path& file, const char* entry)
{
    std::error_code ignored;
    // Resolve symbolic links first, because a library looks for its dependencies next to its real
    // path.
    void* library = ::dlopen(std::filesystem::weakly_canonical(file, ignored).c_str(), RTLD_NOW);
    void* function = library != nullptr ? ::dlsym(library, entry) : nullptr;
    if (function == nullptr) {
        const char* why = ::dlerror();
        return Error{std::string("the module cannot be loaded: ") + (why != nullptr ? why : entry),
                     file.string()};
    }
    return reinterpret_cast<const void* (*)()>(function)();
}

Result<void> unpackFiles(std::span<const node::CarriedFile> files,
                         const std::filesystem::path& folder)
{
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    for (const auto& file : files) {
        const auto path = folder / file.name;
        if (error
            || (std::filesystem::exists(path, error) && MappedFile(path).bytes() == file.content)) {
            continue;
        }
        // Write to a temporary file and rename it, because several Lightcone programs may start at
        // the same time.
        const auto part = folder / ("." + std::to_string(::getpid()));
        if (!(std::ofstream(part, std::ios::binary) << file.content << std::flush)) {
            error = std::make_error_code(std::errc::io_error);
        } else {
            std::filesystem::rename(part, path, error);
        }
    }
    if (error) {
        return Error{"the module's lessons cannot be written here: " + error.message(),
                     folder.string()};
    }
    for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
        const auto name = entry.path().filename().string();
        if (!name.starts_with('.')
            && !std::ranges::contains(files, name, &node::CarriedFile::name)) {
            std::filesystem::remove(entry.path(), error);
        }
    }
    return {};
}

} // namespace lightcone::modules

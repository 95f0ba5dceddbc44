#include "engine/modules/module_file.h"

#include <algorithm>
#include <cstring>
#include <dlfcn.h>
#include <fstream>
#include <link.h>
#include <sstream>
#include <unistd.h>

namespace lightcone::modules {

namespace {

std::string contentOf(const std::filesystem::path& file)
{
    std::ostringstream content;
    content << std::ifstream(file, std::ios::binary).rdbuf();
    return std::move(content).str();
}

/// A library whose end is missing would end the process that loads it.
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

// The mark is "lightcone protocol module;NAME;HEADERS;ABI".
Result<std::string> protocolIn(const std::filesystem::path& file)
{
    constexpr std::uintmax_t largest = std::uintmax_t{1} << 30;
    constexpr std::size_t longestMark = 400;
    const auto refuse = [&file](std::string why) { return Error{std::move(why), file.string()}; };
    std::error_code error;
    const auto size = std::filesystem::file_size(file, error);
    if (error || ::access(file.c_str(), R_OK) != 0) {
        return refuse("the module cannot be read: expected a file that lightcone_add_protocol() "
                      "has built");
    }
    const auto bytes = size <= largest ? contentOf(file) : std::string();
    // In two parts, so that the engine itself does not hold the mark's beginning.
    const auto beginning = std::string("lightcone protocol module") + ';';
    const auto at = bytes.find(beginning);
    if (!isWholeLibrary(bytes) || at == std::string::npos) {
        return refuse("this is not the whole module of a protocol: expected a file that "
                      "lightcone_add_protocol() has built");
    }
    auto mark = std::string_view(bytes).substr(at + beginning.size(), longestMark);
    mark = mark.substr(0, mark.find('\0'));
    const auto name = takeField(mark);
    if (takeField(mark) != headersHash()) {
        return refuse("the module was built with the headers of another engine: build it again "
                      "with those of this Lightcone");
    }
    if (mark != LIGHTCONE_ABI) {
        return refuse("the module was built with " + std::string(mark)
                      + ": expected " LIGHTCONE_ABI);
    }
    return Result<std::string>(boost::system::in_place_value, name);
}

Result<const void*> enter(const std::filesystem::path& file, const char* entry)
{
    std::error_code ignored;
    // A library finds those that it needs beside its real place.
    void* library = ::dlopen(std::filesystem::weakly_canonical(file, ignored).c_str(), RTLD_NOW);
    void* function = library != nullptr ? ::dlsym(library, entry) : nullptr;
    if (function == nullptr) {
        const char* why = ::dlerror();
        return Error{std::string("the module cannot be loaded: ") + (why != nullptr ? why : entry),
                     file.string()};
    }
    return reinterpret_cast<const void* (*)()>(function)();
}

Result<void> unpack(std::span<const node::CarriedFile> files, const std::filesystem::path& folder)
{
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    for (const auto& file : files) {
        const auto path = folder / file.name;
        if (error || (std::filesystem::exists(path, error) && contentOf(path) == file.content)) {
            continue;
        }
        // Several of our programs may start at the same time.
        const auto part = folder / ("." + std::to_string(::getpid()));
        if (!(std::ofstream(part, std::ios::binary) << file.content << std::flush)) {
            error = std::make_error_code(std::errc::io_error);
        } else {
            std::filesystem::rename(part, path, error);
        }
    }
    if (error) {
        return Error{"the lessons of a module cannot be written here: " + error.message(),
                     folder.string()};
    }
    for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
        const auto name = entry.path().filename().string();
        if (!name.starts_with('.')
            && std::ranges::count(files, name, &node::CarriedFile::name) == 0) {
            std::filesystem::remove(entry.path(), error);
        }
    }
    return {};
}

} // namespace lightcone::modules

#include "engine/real/logs/input/input.h"

#include "engine/describe/utf8.h"
#include "engine/real/logs/input/cri_lines.h"
#include "engine/real/logs/input/memory.h"
#include "engine/real/logs/input/rotations.h"
#include "engine/real/logs/input/unreadable.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <set>
#include <utility>
#include <zlib.h>

namespace lightcone::real::logs {
namespace {

/// The number of leading bytes that decide whether a file is text, and in which encoding.
constexpr std::size_t bytesThatTell = 4096;
constexpr std::string_view gzipMark = "\x1f\x8b";

Error tooManyBytes(const std::string& name)
{
    return Error{"expected at most 1 GiB of logs in total, uncompressed", name};
}

/// Decompresses all concatenated members of a gzip file. A damaged file is read up to the damage,
/// and marked as truncated.
Result<void> unpackGzip(InputFile& input, std::uint64_t room)
{
    z_stream stream{};
    if (inflateInit2(&stream, 16 + MAX_WBITS) != Z_OK) {
        return Error{"not enough memory to decompress the file", input.name};
    }
    stream.next_in = reinterpret_cast<Bytef*>(input.text.data());
    stream.avail_in = static_cast<uInt>(input.text.size());
    std::string text;
    std::array<char, 1 << 16> piece{};
    int status = Z_OK;
    while (status == Z_OK && text.size() <= room) {
        stream.next_out = reinterpret_cast<Bytef*>(piece.data());
        stream.avail_out = piece.size();
        status = inflate(&stream, Z_NO_FLUSH);
        text.append(piece.data(), piece.size() - stream.avail_out);
        const std::string_view rest(reinterpret_cast<const char*>(stream.next_in), stream.avail_in);
        if (status == Z_STREAM_END && rest.starts_with(gzipMark)) {
            status = inflateReset(&stream);
        }
    }
    inflateEnd(&stream);
    if (text.size() > room) {
        return tooManyBytes(input.name);
    }
    if (status != Z_STREAM_END && text.empty()) {
        return Error{"this gzip file is damaged at its start", input.name};
    }
    input.isTruncated = status != Z_STREAM_END;
    input.text = std::move(text);
    return {};
}

enum class TextEncoding : std::uint8_t { Bytes, Little16, Big16 };

TextEncoding encodingOf(std::string_view bytes)
{
    if (bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff")) {
        return bytes.front() == '\xff' ? TextEncoding::Little16 : TextEncoding::Big16;
    }
    bytes = bytes.substr(0, bytesThatTell);
    // Counts the ASCII characters if the bytes are read as UTF-16LE ([0]) and as UTF-16BE ([1]).
    std::array<std::size_t, 2> letters{};
    for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
        letters[0] += bytes[at] >= '\t' && bytes[at + 1] == 0 ? 1 : 0;
        letters[1] += bytes[at + 1] >= '\t' && bytes[at] == 0 ? 1 : 0;
    }
    return letters[0] * 3 > bytes.size() ? TextEncoding::Little16
        : letters[1] * 3 > bytes.size()  ? TextEncoding::Big16
                                         : TextEncoding::Bytes;
}

void appendCodePoint(std::string& text, std::uint32_t point)
{
    const int more = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    constexpr std::array<std::uint32_t, 4> leads{0, 0xc0, 0xe0, 0xf0};
    text += static_cast<char>(leads[static_cast<std::size_t>(more)] | point >> (6 * more));
    for (int shift = 6 * (more - 1); shift >= 0; shift -= 6) {
        text += static_cast<char>(0x80 | (point >> shift & 0x3f));
    }
}

std::string fromUtf16(std::string_view bytes, TextEncoding encoding)
{
    const std::size_t low = encoding == TextEncoding::Little16 ? 0 : 1;
    const auto unitAt = [&](std::size_t at) -> std::uint32_t {
        return at + 1 >= bytes.size() ? 0
                                      : static_cast<std::uint8_t>(bytes[at + low])
                + 256U * static_cast<std::uint8_t>(bytes[at + 1 - low]);
    };
    std::string text;
    text.reserve(bytes.size() / 2);
    for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
        auto point = unitAt(at);
        if (point >> 10 == 0x36 && unitAt(at + 2) >> 10 == 0x37) {
            at += 2;
            point = 0x10000 + ((point & 0x3ff) << 10 | (unitAt(at) & 0x3ff));
        }
        appendCodePoint(text, point >> 11 == 0x1b ? 0xfffd : point);
    }
    return text;
}

/// Returns true if the bytes have a known binary format or many control characters. Zero bytes do
/// not count, because a power loss can leave runs of zeros in a text log.
bool looksBinary(std::string_view bytes)
{
    bytes = bytes.substr(0, bytesThatTell);
    const auto controls = std::ranges::count_if(bytes, [](char letter) {
        return letter > 0 && letter < ' ' && (letter < '\a' || letter > '\r') && letter != '\x1b';
    });
    return !binaryFormatOf(bytes).title.empty()
        || (encodingOf(bytes) == TextEncoding::Bytes
            && static_cast<std::size_t>(controls) * 25 > bytes.size());
}

/// Returns the length of the terminal escape sequence at the start of `text`. The length never
/// includes a newline.
std::size_t escapeLength(std::string_view text)
{
    std::size_t at = 2;
    if (text.starts_with("\x1b]")) { // OSC: a title or link, ended by BEL or ESC
        at = std::min(text.find_first_of("\a\x1b\n", at), text.size());
        return at + (text.substr(at).starts_with('\a') ? 1 : 0);
    }
    const bool hasParameters = text.starts_with("\x1b[");
    at = hasParameters ? 2 : 1;
    while (at < text.size() && text[at] >= ' ' && text[at] < (hasParameters ? '@' : '0')) {
        ++at;
    }
    return at < text.size() && text[at] >= '0' ? at + 1 : at;
}

/// Returns the length of the prefix that is plain ASCII without NUL, CR or ESC.
std::size_t cleanLength(std::string_view text)
{
    constexpr std::uint64_t ones = 0x0101010101010101;
    std::size_t at = 0;
    for (std::uint64_t word = 0; at + sizeof word <= text.size(); at += sizeof word) {
        std::memcpy(&word, text.data() + at, sizeof word);
        // Test 8 bytes at once. A non-ASCII byte has its top bit set. The XOR turns CR and ESC into
        // zero, and subtracting 1 sets the top bit of a zero byte.
        if (((word | (word - ones) | ((word ^ ones * '\r') - ones) | ((word ^ ones * 0x1b) - ones))
             & ones * 0x80)
            != 0) {
            break;
        }
    }
    while (at < text.size() && static_cast<signed char>(text[at]) > 0 && text[at] != '\r'
           && text[at] != '\x1b') {
        ++at;
    }
    return at;
}

void cleanText(std::string& bytes)
{
    if (cleanLength(bytes) == bytes.size()) {
        return;
    }
    const bool returnEndsLines = !bytes.contains('\n');
    std::string text;
    text.reserve(bytes.size());
    for (std::string_view rest = bytes; !rest.empty();) {
        std::size_t length = cleanLength(rest);
        if (length > 0) {
            text += rest.substr(0, length);
        } else if (rest.front() == '\x1b') {
            length = escapeLength(rest);
        } else if (rest.front() == '\r' || rest.front() == '\0') {
            text += returnEndsLines && rest.front() == '\r' ? "\n" : "";
        } else if (length = describe::utf8Length(rest); length == 0) {
            appendCodePoint(text, static_cast<std::uint8_t>(rest.front())); // assume Latin-1
        } else if (!rest.starts_with("\xef\xbb\xbf")) { // drops byte order marks (BOMs)
            text += rest.substr(0, length);
        }
        rest.remove_prefix(std::max<std::size_t>(length, 1));
    }
    bytes = std::move(text);
}

struct FoundFile
{
    std::string path;
    bool inFolder = false;
    std::uint64_t size = 0; ///< 0 for a pipe
    bool isLink = false; ///< only for a file in a folder
};

Result<void> findFilesBelow(const std::filesystem::path& folder, std::size_t depth,
                            std::vector<FoundFile>& files, std::size_t& seen)
{
    namespace fs = std::filesystem;
    if (depth > limits::folderDepth) {
        return Error{
            fmt::format("expected folders nested at most {} levels deep", limits::folderDepth),
            folder.string()};
    }
    std::error_code problem;
    std::vector<fs::directory_entry> entries;
    for (fs::directory_iterator each(folder, problem); !problem && each != fs::directory_iterator();
         each.increment(problem)) {
        if (each->path().filename().string().starts_with('.')) {
            continue;
        }
        if (++seen > limits::files) {
            return Error{"expected at most 10,000 files and folders", folder.string()};
        }
        entries.push_back(*each);
    }
    if (problem) {
        return Error{"the folder cannot be read: " + problem.message(), folder.string()};
    }
    std::sort(entries.begin(), entries.end());
    for (const auto& entry : entries) {
        if (entry.is_regular_file(problem)) {
            files.push_back(
                {entry.path().string(), true, entry.file_size(problem), entry.is_symlink(problem)});
        } else if (entry.is_directory(problem) && !entry.is_symlink(problem)) {
            if (auto found = findFilesBelow(entry.path(), depth + 1, files, seen); !found) {
                return found;
            }
        }
    }
    return {};
}

/// /var/log has each log of a container twice: in pods/, and as a link in containers/.
void removeLinksToFoundFiles(std::vector<FoundFile>& files)
{
    if (std::ranges::none_of(files, &FoundFile::isLink)) {
        return;
    }
    std::error_code problem;
    std::set<std::filesystem::path> targets;
    for (const auto& file : files) {
        if (!file.isLink) {
            targets.insert(std::filesystem::canonical(file.path, problem));
        }
    }
    std::erase_if(files, [&](const FoundFile& file) {
        return file.isLink && targets.contains(std::filesystem::canonical(file.path, problem))
            && !problem;
    });
}

Result<std::vector<FoundFile>> findFiles(const std::vector<std::string>& paths)
{
    std::vector<FoundFile> files;
    std::size_t seen = 0;
    for (const auto& path : paths) {
        std::error_code problem;
        const auto before = files.size();
        if (++seen > limits::files) {
            return Error{"expected at most 10,000 files and folders", path};
        }
        if (!std::filesystem::is_directory(path, problem)) {
            const auto size = std::filesystem::file_size(path, problem);
            files.push_back({path, false, problem ? 0 : size});
        } else if (const auto found = findFilesBelow(path, 1, files, seen); !found) {
            return found.error();
        } else if (files.size() == before) {
            return Error{"the folder is empty: expected log files", path};
        }
    }
    removeLinksToFoundFiles(files);
    return files;
}

/// Reads the file, or only its beginning if it is binary. Calls goesOn() with the size of each
/// chunk, and fails as cancelled if that call returns false.
Result<std::string> bytesOfFile(const FoundFile& file, std::uint64_t room,
                                const std::function<bool(std::size_t)>& goesOn)
{
    std::ifstream in(file.path, std::ios::binary);
    if (!in) {
        return Error{"the file cannot be read", file.path};
    }
    std::string bytes;
    for (std::size_t piece = bytesThatTell; in; piece = 1 << 20) {
        const auto before = bytes.size();
        bytes.resize(before
                     + (file.size > before ? std::min(piece, file.size - before + 1) : piece));
        in.read(bytes.data() + before, static_cast<std::streamsize>(bytes.size() - before));
        bytes.resize(before + static_cast<std::size_t>(in.gcount()));
        if (before == 0 && !bytes.starts_with(gzipMark) && looksBinary(bytes)) {
            break;
        }
        if (std::max(file.size, bytes.size()) > room) {
            return tooManyBytes(file.path);
        }
        if (!goesOn(bytes.size() - before)) {
            return fail("cancelled");
        }
        if (in.peek() != EOF && bytes.capacity() <= file.size) {
            bytes.reserve(file.size + 1);
        }
    }
    if (in.bad()) {
        return Error{"the file cannot be read to its end", file.path};
    }
    return {boost::system::in_place_value, std::move(bytes)};
}

/// Decompresses the bytes, converts them to UTF-8 and cleans the text. `isContinued` is true if the
/// joiner will next get the file that continues this log after a rotation.
Result<InputFile> decodeInput(std::string name, std::string bytes, std::uint64_t room,
                              CriLineJoiner& joiner, bool isContinued)
{
    InputFile input{std::move(name), std::move(bytes)};
    if (input.text.size() > room) {
        return tooManyBytes(input.name);
    }
    if (input.text.starts_with(gzipMark)) {
        if (const auto unpacked = unpackGzip(input, room); !unpacked) {
            return unpacked.error();
        }
    }
    input.binary = looksBinary(input.text);
    if (input.binary) {
        joiner = {};
        input.text = input.text.substr(0, bytesThatTell);
        return input;
    }
    if (const auto encoding = encodingOf(input.text); encoding != TextEncoding::Bytes) {
        input.text = fromUtf16(input.text, encoding);
    }
    // Join split lines before cleaning, because a container runtime may split a line in the middle
    // of a UTF-8 character.
    joinCriLines(input.text, joiner);
    // Drop a line whose last piece is missing, because "term 1" may be the start of "term 13".
    if ((!isContinued || input.isTruncated) && std::exchange(joiner, {}).pendingBytes() > 0) {
        input.remarks.push_back(
            fmt::format("A split line of {} lacks its last piece, and is left out.", input.name));
    }
    cleanText(input.text);
    if (input.text.size() > room) {
        return tooManyBytes(input.name);
    }
    if (input.isTruncated) {
        input.remarks.push_back(
            fmt::format("{} is cut or damaged; it is read up to there.", input.name));
    }
    if (auto remark = remarkOnExport(input); !remark.empty()) {
        input.remarks.push_back(std::move(remark));
    }
    return input;
}

} // namespace

std::string_view InputFile::fileName() const
{
    auto file = std::string_view(name).substr(name.rfind('/') + 1);
    file.remove_suffix(file.ends_with(".gz") ? 3 : 0);
    return file;
}

std::string cleanedText(std::string bytes)
{
    cleanText(bytes);
    return bytes;
}

Result<InputFile> makeInput(std::string name, std::string bytes, std::uint64_t room)
{
    CriLineJoiner joiner;
    return decodeInput(std::move(name), std::move(bytes), room, joiner, false);
}

Result<std::vector<InputFile>> readInputs(const std::vector<std::string>& paths,
                                          const Progress& progress)
{
    const auto files = findFiles(paths);
    if (!files) {
        return files.error();
    }
    double all = 1;
    for (const auto& file : *files) {
        all += static_cast<double>(file.size);
    }
    double done = 0;
    const auto goesOn = [&](std::size_t bytes) {
        done += static_cast<double>(bytes);
        progress.report(std::min(done / all, 1.0));
        return !progress.cancelled();
    };
    std::vector<std::string> names;
    std::ranges::transform(*files, std::back_inserter(names), &FoundFile::path);
    std::vector<InputFile> inputs(files->size());
    auto room = limits::bytes;
    CriLineJoiner joiner;
    for (const auto& sequence : rotationSequences(names)) {
        for (const auto index : sequence) {
            const auto& file = (*files)[index];
            auto input = catchOutOfMemory(file.path, [&] {
                auto bytes = bytesOfFile(file, room, goesOn);
                return bytes ? decodeInput(file.path, std::move(*bytes), room, joiner,
                                           index != sequence.back())
                             : bytes.error();
            });
            if (!input) {
                return input.error();
            }
            input->inFolder = file.inFolder;
            room -= input->text.size();
            inputs[index] = std::move(*input);
        }
    }
    return inputs;
}

std::vector<std::string> filesBelow(const std::string& folder)
{
    std::vector<std::string> paths;
    if (const auto files = findFiles({folder})) {
        std::ranges::transform(*files, std::back_inserter(paths), &FoundFile::path);
    }
    return paths;
}

} // namespace lightcone::real::logs

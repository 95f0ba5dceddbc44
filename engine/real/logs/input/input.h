#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// Input that exceeds a limit is refused with a one-sentence error. The limits are documented in
/// resources/manual/reference/mapping.md.
namespace limits {
/// All inputs together, after decompression.
constexpr std::uint64_t bytes = std::uint64_t{1} << 30;
constexpr std::size_t files = 10'000;
constexpr std::size_t folderDepth = 8;
constexpr std::size_t lineBytes = 1 << 14; ///< patterns search only this much of a line
constexpr std::size_t nesting = 64; ///< the max depth of JSON
constexpr std::size_t lanes = 1'000; ///< the max number of nodes, and also of clients
constexpr std::size_t events = 20'000'000;
constexpr std::size_t runs = 1'000;
/// Kinds of messages, requests and replies, distinguished by name and fields.
constexpr std::size_t kinds = 2'000;
constexpr std::size_t stateFields = 64;
} // namespace limits

/// One file, or pasted text. The text is decompressed, and is valid UTF-8 with "\n" line ends and
/// without colour codes. Lines that a container runtime has split are joined. Line numbers are the
/// same as in the file.
struct InputFile
{
    std::string name; ///< the file's path, or "pasted text"
    std::string text{};
    bool binary = false; ///< if true, `text` holds the first bytes, unchanged
    bool isTruncated = false; ///< true if the compressed file ends too early
    bool inFolder = false; ///< true if the file was found in a folder, not named by the user
    /// Go into the report of each run that is read from this file.
    std::vector<std::string> remarks{};

    [[nodiscard]] std::string_view fileName() const; ///< without folders and ".gz"

    /// Returns the first 64 KiB, which are enough to recognise a format.
    [[nodiscard]] std::string_view head() const
    {
        return std::string_view(text).substr(0, 1 << 16);
    }
};

Result<InputFile> makeInput(std::string name, std::string bytes,
                            std::uint64_t room = limits::bytes);

/// Converts whole lines of a file to the form that InputFile::text has.
std::string cleanedText(std::string bytes);

/// Reads the given files, and all files below the given folders, sorted by name. Inside a folder,
/// hidden files, links to folders, and links to files that are read anyway are skipped.
Result<std::vector<InputFile>> readInputs(const std::vector<std::string>& paths,
                                          const Progress& = {});

/// Returns the files that readInputs() would read for this folder. The result is empty if
/// readInputs() would refuse the folder.
std::vector<std::string> filesBelow(const std::string& folder);

} // namespace lightcone::real::logs

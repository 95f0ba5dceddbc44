#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// Each limit is refused in one sentence. resources/manual/reference/mapping.md states them.
namespace limits {
constexpr std::uint64_t bytes = std::uint64_t{1} << 30; ///< of all inputs together, unpacked
constexpr std::size_t files = 10'000;
constexpr std::size_t folderDepth = 8;
constexpr std::size_t lineBytes = 1 << 14; ///< of a line, that patterns search
constexpr std::size_t nesting = 64; ///< of JSON
constexpr std::size_t lanes = 1'000; ///< nodes; and as many clients
constexpr std::size_t events = 20'000'000;
constexpr std::size_t runs = 1'000;
constexpr std::size_t kinds = 2'000; ///< of messages, requests and replies, by name and fields
constexpr std::size_t stateFields = 64;
} // namespace limits

/// One file, or pasted text. It is unpacked, and is valid UTF-8 with "\n" and without colour codes.
/// Its lines have the numbers that they have in the file.
struct InputFile
{
    std::string name; ///< its path; "pasted text"
    std::string text{};
    bool binary = false; ///< then `text` has the first bytes, as they are
    bool isTruncated = false; ///< the packed file ends too early
    bool inFolder = false; ///< nobody named this file
    std::vector<std::string> remarks{}; ///< for the report of each run that is read from it

    [[nodiscard]] std::string_view fileName() const; ///< without folders and ".gz"

    /// The first 64 KiB, which are enough to recognise a format.
    [[nodiscard]] std::string_view head() const
    {
        return std::string_view(text).substr(0, 1 << 16);
    }
};

Result<InputFile> makeInput(std::string name, std::string bytes,
                            std::uint64_t room = limits::bytes);

/// Whole lines of a file, as Input::text would have them.
std::string cleanedText(std::string bytes);

/// Reads files, and all files below folders in the order of their names. Links to folders and
/// hidden files inside a folder are left out.
Result<std::vector<InputFile>> readInputs(const std::vector<std::string>& paths,
                                          const Progress& = {});

/// The files that readInputs() would read for this folder; none if it would refuse it.
std::vector<std::string> filesBelow(const std::string& folder);

} // namespace lightcone::real::logs

#pragma once

#include "engine/real/logs/input/input.h"
#include "engine/real/logs/input/stamp.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

namespace lightcone::real::logs {

/// A non-empty line of an input. The views point into the input.
struct TextLine
{
    std::uint32_t number = 0; ///< from 1
    std::string_view whole{}; ///< as in the file
    std::string_view text{}; ///< without the prefix of journalctl, docker compose or kubectl
    std::string_view source{}; ///< the host, container or pod that the prefix names
    std::optional<Timestamp> stamp{}; ///< the prefix's time
    bool isTruncated = false; ///< true if the input ends in this line, without a newline
    std::string_view program{}; ///< the program that the journal's prefix names
    /// Set for the line in which Compose reports that the container `source` has exited.
    std::optional<int> exitCode{};
};

/// Iterates over the lines of an input.
class LineIterator
{
public:
    explicit LineIterator(std::string_view text);

    /// Reads the next line. Returns false at the end of the input.
    bool next(TextLine&);

    /// Returns the number of bytes consumed so far.
    [[nodiscard]] std::size_t offset() const { return m_offset; }

private:
    std::string_view m_text;
    std::size_t m_offset = 0;
    std::uint32_t m_number = 0;
    unsigned m_prefixes = 0; ///< the kinds of prefix that the first lines have
};

/// Returns a short marker that LineIterator counts as `count` empty lines. The marker is "\r",
/// which occurs nowhere else in an input, followed by the number.
std::string skippedLinesMarker(std::uint32_t count);

/// Returns the line without the wrappers that other tools have added: indentation, the "> " of a
/// quotation, the file name from `grep`, Docker's JSON, and a prefix that the input's first lines
/// do not have. The result's views may point into the buffer `room`.
TextLine stripWrappers(TextLine, std::string& room);

/// Returns the text without the banner that a program prints before its first timestamp. A banner
/// says nothing about the format of the log.
std::string_view skipBanner(std::string_view text);

/// Returns the source's name in a line prefix of any form: "node-1" for "15:04:05 [node-1] ". The
/// result is empty if the prefix has no name.
std::string_view sourceInPrefix(std::string_view prefix);

/// Returns true if `visit` accepts a line that contains `cue`. Only the first few thousand such
/// lines are visited.
bool anyLineWith(std::string_view text, std::string_view cue,
                 const std::function<bool(const TextLine&)>& visit);

/// Returns true if `last`, a number at the very end of an input, is so far below the earlier
/// numbers that it must have lost digits.
constexpr bool isTruncatedNumber(std::uint64_t last, std::uint64_t highestBefore)
{
    return highestBefore >= 9 && last <= highestBefore / 10 + 1;
}

/// Returns the report's remark for an input whose last line is truncated.
std::string truncationRemark(const InputFile&);

/// Returns true for the exit codes of success, and of a program that exits on SIGINT or SIGTERM.
constexpr bool isOrderlyExit(int code)
{
    return code == 0 || code == 130 || code == 143;
}

/// Returns true if the line reports that the program dies: a panic, a failed assertion or a signal.
bool isFatalLine(std::string_view text);

/// Returns true if the text is indented, or looks like part of a Go, Java, Python or Rust stack
/// trace. Such a line belongs to the previous line.
bool isContinuationLine(std::string_view text);

} // namespace lightcone::real::logs

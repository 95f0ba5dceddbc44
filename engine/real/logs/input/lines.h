#pragma once

#include "engine/real/logs/input/input.h"
#include "engine/real/logs/input/stamp.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

namespace lightcone::real::logs {

/// A line that is not empty. The views point into the input.
struct TextLine
{
    std::uint32_t number = 0; ///< from 1
    std::string_view whole{}; ///< as in the file
    std::string_view text{}; ///< without the prefix of journalctl, docker compose or kubectl
    std::string_view source{}; ///< the host, container or pod that the prefix names
    std::optional<Timestamp> stamp{}; ///< the prefix's time
    bool isTruncated = false; ///< the input ends with this line, without a line end
    std::string_view program{}; ///< that the journal names
};

/// Walks through the lines of an input.
class LineIterator
{
public:
    explicit LineIterator(std::string_view text);

    /// False at the end.
    bool next(TextLine&);

    /// The bytes that have been passed.
    [[nodiscard]] std::size_t offset() const { return m_offset; }

private:
    std::string_view m_text;
    std::size_t m_offset = 0;
    std::uint32_t m_number = 0;
    unsigned m_prefixes = 0; ///< the kinds that the first lines have
};

/// A short text that Lines counts as so many empty lines: "\r", which no input has otherwise, and
/// the number.
std::string skippedLinesMarker(std::uint32_t count);

/// The line without what was put around it on its way: indentation, the "> " of a quotation, the
/// file name of `grep`, Docker's JSON, and a prefix that the input's first lines lack. The views
/// may point into `room`.
TextLine stripWrappers(TextLine, std::string& room);

/// The text without what a program prints before it begins to write stamps. Such lines say nothing
/// about the form of its log.
std::string_view skipBanner(std::string_view text);

/// The name in a prefix of any form: "node-1" for "15:04:05 [node-1] ". Empty if it has none.
std::string_view sourceInPrefix(std::string_view prefix);

/// Whether `visit` returns true for a line with that text. It sees only the first few thousand.
bool anyLineWith(std::string_view text, std::string_view cue,
                 const std::function<bool(const TextLine&)>& visit);

/// A number at the very end of an input has lost digits if it is far below those before it.
constexpr bool isTruncatedNumber(std::uint64_t last, std::uint64_t highestBefore)
{
    return highestBefore >= 9 && last <= highestBefore / 10 + 1;
}

/// The remark for such a line.
std::string truncationRemark(const InputFile&);

/// Whether a program says with this line that it dies: a panic, a failed assertion, a signal.
bool isFatalLine(std::string_view text);

/// Whether the text looks like a part of a stack trace of Go, Java, Python or Rust, or is indented.
/// Such a line belongs to the one before it.
bool isContinuationLine(std::string_view text);

} // namespace lightcone::real::logs

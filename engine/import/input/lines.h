#pragma once

#include "engine/import/input/input.h"
#include "engine/import/input/stamp.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace lightcone::importing {

/// A line that is not empty. The views point into the input.
struct TextLine
{
    std::uint32_t number = 0; ///< from 1
    std::string_view whole{}; ///< as in the file
    std::string_view text{}; ///< without the prefix of journalctl, docker compose or kubectl
    std::string_view source{}; ///< the host, container or pod that the prefix names
    std::optional<Stamp> stamp{}; ///< the prefix's time
    bool cut = false; ///< the input ends within this line
};

/// Walks through the lines of an input.
class Lines
{
public:
    explicit Lines(std::string_view text);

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

/// Whether the text looks like a part of a stack trace of Go, Java, Python or Rust, or is indented.
/// Such a line belongs to the one before it.
bool continuesLine(std::string_view text);

} // namespace lightcone::importing

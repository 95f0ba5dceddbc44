#pragma once

#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::analysis::query {

struct Token
{
    enum class Kind : std::uint8_t { Word, Number, Duration, Text, Symbol, End };
    Kind kind = Kind::End;
    std::string text; ///< for Text, without the quotes
    double number = 0; ///< for Duration in nanoseconds
    std::size_t column = 0;
};

/// Splits a query into words, numbers, durations, quoted texts and symbols, followed by an End.
Result<std::vector<Token>> tokenize(std::string_view text);

/// Returns the token's name for error messages, such as "'leader'" or "the end".
std::string displayText(const Token&);

} // namespace lightcone::analysis::query

#pragma once

#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::protocols::saga {

/// A token of a script.
struct Token
{
    enum class Kind : std::uint8_t {
        Name, ///< such as `seats`
        Number, ///< such as `50`
        Measure, ///< 50ms, 20%: digits followed by other characters
        Symbol, ///< : , ; = + - ( ) and comparisons
        End,
    };
    Kind kind = Kind::End;
    std::string_view text{};
    std::size_t column = 1; ///< in bytes, from 1
};

/// Returns the token as error messages show it.
std::string tokenLabel(const Token& token);

/// Returns the tokens of a script, followed by an End token.
Result<std::vector<Token>> tokenize(std::string_view text);

} // namespace lightcone::protocols::saga

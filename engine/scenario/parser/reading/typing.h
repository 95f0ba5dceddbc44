#pragma once

#include "engine/trace/trace.h"

#include <string>
#include <string_view>
#include <vector>

/// Syntax highlighting and completion for a scenario that is being typed. Any input is safe.
namespace lightcone::scenario::parser {

struct Token
{
    enum class Kind : std::uint8_t { Word, Keyword, Act, Number, Text, Comment };
    Kind kind = Kind::Word;
    std::string_view text{}; ///< a part of the line
};

/// Returns the tokens of one physical line. On entry, `inText` is true if the line begins within a
/// quoted text; on return, if the next line does.
std::vector<Token> tokensOf(std::string_view line, bool& inText);

struct Completions
{
    std::string prefix{}; ///< the end of the text, which a candidate replaces
    std::vector<std::string> candidates{};
};

/// Returns the words that can continue a scenario's text. Node and field names come from `about`.
Completions completionsAfter(std::string_view text, const trace::RunInfo& about);

} // namespace lightcone::scenario::parser

#pragma once

#include "engine/trace/trace.h"

#include <string>
#include <string_view>
#include <vector>

/// What an editor needs to know of a text that is being typed. Any input is safe.
namespace lightcone::scenario::parser {

struct Token
{
    enum class Kind : std::uint8_t { Word, Keyword, Act, Number, Text, Comment };
    Kind kind = Kind::Word;
    std::string_view text{}; ///< a part of the line
};

/// The tokens of one physical line. `inText` says whether it begins within a quoted text, and
/// afterwards whether the next line does.
std::vector<Token> tokensOf(std::string_view line, bool& inText);

struct Completions
{
    std::string prefix{}; ///< the end of the text that each word replaces
    std::vector<std::string> candidates{};
};

/// The words that can continue a scenario's text. Nodes and fields are those of `about`.
Completions completionsAfter(std::string_view text, const trace::RunInfo& about);

} // namespace lightcone::scenario::parser

#pragma once

#include <array>
#include <string_view>

namespace lightcone::analysis::history::edn {

/// Characters with a name in EDN: \newline.
struct NamedCharacter
{
    std::string_view name;
    char meaning;
};

inline constexpr std::array namedCharacters{
    NamedCharacter{"newline", '\n'},  NamedCharacter{"space", ' '},
    NamedCharacter{"tab", '\t'},      NamedCharacter{"return", '\r'},
    NamedCharacter{"formfeed", '\f'}, NamedCharacter{"backspace", '\b'},
};

inline bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

/// Returns true if the text is valid as a keyword, symbol, tag or namespace.
bool isName(std::string_view text);

} // namespace lightcone::analysis::history::edn

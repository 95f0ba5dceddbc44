#include "engine/protocols/saga/script_lexer.h"

#include "engine/describe/utf8.h"
#include "engine/protocols/saga/script.h"

#include <algorithm>
#include <array>
#include <string>

namespace lightcone::protocols::saga {
namespace {

constexpr std::size_t longestShown = 40;

/// A symbol that word processors or non-English keyboards produce, and its ASCII equivalent.
struct SymbolAlias
{
    std::string_view typed;
    std::string_view meant;
};
constexpr std::array<SymbolAlias, 13> typedSigns{{
    {"−", "-"},
    {"：", ":"},
    {"，", ","},
    {"、", ","},
    {"،", ","},
    {"；", ";"},
    {"؛", ";"},
    {"＝", "="},
    {"＋", "+"},
    {"（", "("},
    {"）", ")"},
    {"≤", "<="},
    {"≥", ">="},
}};

const SymbolAlias* typedSignAt(std::string_view text)
{
    const auto found = std::ranges::find_if(
        typedSigns, [&](const SymbolAlias& each) { return text.starts_with(each.typed); });
    return found == typedSigns.end() ? nullptr : &*found;
}

/// The first character of a text: its code point, and its length in bytes.
struct Character
{
    char32_t code = 0; ///< 0 for a byte that is not UTF-8
    std::size_t length = 1;

    explicit Character(std::string_view text)
    {
        const auto bytes = describe::utf8Length(text);
        if (bytes == 0) {
            return;
        }
        length = bytes;
        code = static_cast<unsigned char>(text[0]) & (bytes == 1 ? 0x7FU : 0x7FU >> bytes);
        for (std::size_t i = 1; i < bytes; ++i) {
            code = code << 6U | (static_cast<unsigned char>(text[i]) & 0x3FU);
        }
    }

    [[nodiscard]] bool in(char32_t first, char32_t last) const
    {
        return code >= first && code <= last;
    }

    [[nodiscard]] bool isDigit() const { return in('0', '9'); }

    [[nodiscard]] bool isBlank() const
    {
        constexpr std::u32string_view blanks = U" \t\n\r\u00A0\u202F\u205F\u3000";
        return blanks.find(code) != std::u32string_view::npos || in(0x2000, 0x200A);
    }

    /// Returns true for a character that can be part of a name. Beyond ASCII, that is every
    /// character outside the Unicode blocks of punctuation and symbols. The zero-width joiners
    /// count as letters too, because Persian and Indic words contain them.
    [[nodiscard]] bool isLetter() const
    {
        if (code < 0xC0) {
            return in('a', 'z') || in('A', 'Z') || code == '_' || code == U'µ';
        }
        const bool isSign = code == U'×' || code == U'÷' || code == U'،' || code == U'؛'
            || in(0x2000, 0x200B) || in(0x200E, 0x2BFF) || in(0x3000, 0x3004) || in(0x3008, 0x3020)
            || code == 0xFEFF || in(0xFF00, 0xFF0F) || in(0xFF1A, 0xFF20) || in(0xFFF0, 0xFFFF);
        return !isSign;
    }
};

/// Returns the length in bytes of the symbol at the start of the text, or 0 if there is none.
std::size_t symbolLength(std::string_view text)
{
    constexpr std::array<std::string_view, 4> pairs{"<=", ">=", "==", "!="};
    for (const auto pair : pairs) {
        if (text.starts_with(pair)) {
            return pair.size();
        }
    }
    return std::string_view(":,;=+-()<>").find(text.front()) != std::string_view::npos ? 1 : 0;
}

/// Returns the token at offset `at`. The token's text is empty if no token begins there.
Token next(std::string_view text, std::size_t at)
{
    const auto rest = text.substr(at);
    const Character first(rest);
    if (!first.isLetter() && !first.isDigit()) {
        return {Token::Kind::Symbol, rest.substr(0, symbolLength(rest)), at + 1};
    }
    auto kind = first.isDigit() ? Token::Kind::Number : Token::Kind::Name;
    std::size_t length = 0;
    while (length < rest.size()) {
        const Character each(rest.substr(length));
        const bool measures = first.isDigit() && (each.code == '.' || each.code == '%');
        if (!each.isLetter() && !each.isDigit() && !measures) {
            break;
        }
        kind = first.isDigit() && !each.isDigit() ? Token::Kind::Measure : kind;
        length += each.length;
    }
    return {kind, rest.substr(0, length), at + 1};
}

} // namespace

std::string tokenLabel(const Token& token)
{
    if (token.kind == Token::Kind::End) {
        return "the end of the script";
    }
    return "'" + std::string(describe::utf8Prefix(token.text, longestShown)) + "'";
}

Result<std::vector<Token>> tokenize(std::string_view text)
{
    if (text.size() > maxScriptLength) {
        return fail("script: expected at most " + std::to_string(maxScriptLength) + " bytes", 0,
                    maxScriptLength + 1);
    }
    std::vector<Token> tokens;
    for (std::size_t at = 0; at < text.size();) {
        const Character first(text.substr(at));
        if (first.isBlank()) {
            at += first.length;
        } else if (const auto* sign = typedSignAt(text.substr(at))) {
            tokens.push_back({Token::Kind::Symbol, sign->meant, at + 1});
            at += sign->typed.size();
        } else if (const auto token = next(text, at); !token.text.empty()) {
            tokens.push_back(token);
            at += token.text.size();
        } else {
            return fail("script: expected a word, a number or one of : , ; = + - ( ) < >, found '"
                            + describe::asUtf8(text.substr(at, first.length)) + "'",
                        0, at + 1);
        }
    }
    tokens.push_back({Token::Kind::End, {}, text.size() + 1});
    return tokens;
}

} // namespace lightcone::protocols::saga

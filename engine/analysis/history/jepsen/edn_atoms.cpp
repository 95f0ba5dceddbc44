#include "engine/analysis/history/jepsen/edn.h"
#include "engine/analysis/history/jepsen/edn_characters.h"
#include "engine/describe/utf8.h"

#include <algorithm>
#include <fmt/format.h>

/// The part of the EDN reader that parses strings, characters, numbers and names.
namespace lightcone::analysis::history::edn {

namespace {

bool isInteger(std::string_view text)
{
    if (!text.empty() && (text[0] == '-' || text[0] == '+')) {
        text.remove_prefix(1);
    }
    return !text.empty() && std::ranges::all_of(text, isDigit)
        && (text.size() == 1 || text[0] != '0');
}

/// Removes leading digits. Returns whether there were any.
bool takeDigits(std::string_view& text)
{
    const auto size = std::min(text.size(), text.find_first_not_of("0123456789"));
    text.remove_prefix(size);
    return size > 0;
}

bool isReal(std::string_view text)
{
    if (!text.empty() && (text[0] == '-' || text[0] == '+')) {
        text.remove_prefix(1);
    }
    const bool padded = text.size() > 1 && text[0] == '0' && isDigit(text[1]);
    if (padded || !takeDigits(text)) {
        return false;
    }
    if (text.starts_with('/')) {
        text.remove_prefix(1);
        return takeDigits(text) && text.empty();
    }
    if (text.starts_with('.')) {
        text.remove_prefix(1);
        (void)takeDigits(text);
    }
    if (text.starts_with('e') || text.starts_with('E')) {
        text.remove_prefix(1);
        if (text.starts_with('-') || text.starts_with('+')) {
            text.remove_prefix(1);
        }
        if (!takeDigits(text)) {
            return false;
        }
    }
    return text.empty();
}

bool isSymbol(std::string_view text)
{
    constexpr std::string_view signs = ".*+!-_?$%&=<>/:#'|";
    return std::ranges::all_of(text, [&](char c) {
        return isDigit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || signs.contains(c)
            || (static_cast<unsigned char>(c) & 0x80U);
    });
}

/// Returns whether the text is a hexadecimal number. Clojure prints addresses in this form, as in
/// #object[Thing 0x1f "…"].
bool isHexadecimal(std::string_view text)
{
    return text.size() > 2 && (text.starts_with("0x") || text.starts_with("0X"))
        && text.find_first_not_of("0123456789abcdefABCDEF", 2) == std::string_view::npos;
}

} // namespace

bool isName(std::string_view text)
{
    return isSymbol(text) && describe::asUtf8(text) == text;
}

std::optional<std::uint32_t> Reader::readHex()
{
    std::uint32_t point = 0;
    for (int i = 0; i < 4; ++i) {
        const char c = peek();
        const char lower = static_cast<char>(c | 0x20);
        if (isDigit(c)) {
            point = point * 16 + static_cast<std::uint32_t>(c - '0');
        } else if (lower >= 'a' && lower <= 'f') {
            point = point * 16 + static_cast<std::uint32_t>(lower - 'a' + 10);
        } else {
            return std::nullopt;
        }
        takeChar();
    }
    return point;
}

Result<void> Reader::readEscape(std::string& out)
{
    constexpr std::string_view names = "trnbf\"\\";
    constexpr std::string_view meanings = "\t\r\n\b\f\"\\";
    const auto place = atEnd() ? std::string_view::npos : names.find(peek());
    if (m_json && peek() == '/') {
        out += takeChar();
        return {};
    }
    if (place != std::string_view::npos) {
        takeChar();
        out += meanings[place];
        return {};
    }
    if (peek() != 'u') {
        return errorHere(
            fmt::format("expected t, r, n, b, f, u, '\"' or '\\' after '\\', {}", describeNext()));
    }
    takeChar();
    auto point = readHex();
    const bool high = point && *point >= 0xD800U && *point < 0xDC00U;
    if (high && peek() == '\\' && peek(1) == 'u') {
        takeChar();
        takeChar();
        const auto low = readHex();
        point = low && *low >= 0xDC00U && *low < 0xE000U
            ? std::optional(0x10000U + ((*point - 0xD800U) << 10U) + (*low - 0xDC00U))
            : std::nullopt;
    }
    if (!point || (*point >= 0xD800U && *point < 0xE000U)) {
        return errorHere(
            fmt::format("expected four hexadecimal digits after '\\u', {}", describeNext()));
    }
    describe::appendUtf8(out, *point);
    return {};
}

Result<Value> Reader::readText()
{
    auto value = startValue(Kind::Text);
    takeChar();
    while (!atEnd() && peek() != '"') {
        if (peek() == '\\') {
            takeChar();
            if (const auto escaped = readEscape(value.text); !escaped) {
                return escaped.error();
            }
            continue;
        }
        const auto rest = m_text.substr(m_position.at);
        const auto isPlain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
        if (const std::string_view plain(rest.begin(), std::ranges::find_if_not(rest, isPlain));
            !plain.empty()) {
            value.text += plain;
            m_position.at += plain.size();
            m_position.column += static_cast<decltype(m_position.column)>(plain.size());
            continue;
        }
        const auto size = describe::utf8Length(rest);
        if (size == 0) {
            return errorHere(fmt::format("expected UTF-8, {}", describeNext()));
        }
        for (std::size_t i = 0; i < size; ++i) {
            value.text += takeChar();
        }
    }
    if (atEnd()) {
        return errorHere(fmt::format(
            "expected '\"' to close the string at line {}, column {}, found the end of the text",
            value.line, value.column));
    }
    takeChar();
    return value;
}

Result<Value> Reader::readCharacter()
{
    auto value = startValue(Kind::Character);
    takeChar();
    const auto size = describe::utf8Length(m_text.substr(m_position.at));
    if (size == 0) {
        return errorHere(fmt::format("expected a character after '\\', {}", describeNext()));
    }
    for (std::size_t i = 0; i < size; ++i) {
        value.text += takeChar();
    }
    const std::string more(word());
    if (more.empty()) {
        return value;
    }
    const auto name = value.text + more;
    for (const auto& named : namedCharacters) {
        if (name == named.name) {
            value.text = std::string(1, named.meaning);
            return value;
        }
    }
    if (name.size() == 5 && name[0] == 'u') {
        Reader digits(std::string_view(name).substr(1));
        const auto point = digits.readHex();
        if (point && (*point < 0xD800U || *point >= 0xE000U)) {
            value.text.clear();
            describe::appendUtf8(value.text, *point);
            return value;
        }
    }
    return fail(fmt::format("expected a character after '\\', found '{}'", describe::asUtf8(name)),
                value.line, value.column);
}

std::string_view Reader::word()
{
    const auto from = m_position.at;
    while (!atEnd() && !isDelimiter(peek())) {
        takeChar();
    }
    return m_text.substr(from, m_position.at - from);
}

Result<Value> Reader::readWord()
{
    auto value = startValue(Kind::Symbol);
    const auto text = word();
    const auto expected = [&] {
        return fail(fmt::format("expected a value, {}",
                                text.empty() ? describeNext()
                                             : fmt::format("found '{}'", describe::asUtf8(text))),
                    value.line, value.column);
    };
    if (text.empty() || !isName(text)) {
        return expected();
    }
    value.text = text;
    const bool number = isDigit(text[0])
        || (text.size() > 1 && (text[0] == '-' || text[0] == '+') && isDigit(text[1]));
    if (text == "nil" || (m_json && text == "null")) {
        value.kind = Kind::Nil;
    } else if (text == "true" || text == "false") {
        value.kind = Kind::Boolean;
    } else if (text[0] == ':') {
        value.kind = Kind::Keyword;
        value.text.erase(0, 1);
        if (value.text.empty() || value.text[0] == ':') {
            return expected();
        }
    } else if (number) {
        if (value.text.ends_with('N') || value.text.ends_with('M')) {
            value.text.pop_back();
        }
        if (value.text[0] == '+') {
            value.text.erase(0, 1);
        }
        value.text = value.text == "-0" ? "0" : value.text;
        value.kind = isInteger(value.text) ? Kind::Integer : Kind::Real;
        if (value.kind == Kind::Real && !isReal(value.text) && !isHexadecimal(value.text)) {
            return expected();
        }
    }
    return value;
}

} // namespace lightcone::analysis::history::edn

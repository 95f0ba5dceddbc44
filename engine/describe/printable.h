#pragma once

#include "engine/describe/utf8.h"

#include <algorithm>
#include <string>
#include <string_view>

/// Makes text from users and files safe to pass to terminals and other programs.
namespace lightcone::describe {

constexpr char32_t replacementPoint = 0xFFFD;
constexpr std::string_view replacementCharacter = "\xEF\xBF\xBD";

/// Calls visit(point, bytes) for each character. A byte that is not UTF-8 counts as U+FFFD.
template <class Visit>
void forEachCharacter(std::string_view text, Visit visit)
{
    while (!text.empty()) {
        char32_t point = static_cast<unsigned char>(text.front());
        const auto length = point < 0x80 ? 1 : utf8Length(text);
        if (length > 1) {
            point &= 0x7FU >> length;
            for (const char each : text.substr(1, length - 1)) {
                point = point << 6U | (static_cast<unsigned char>(each) & 0x3FU);
            }
        }
        if (length == 0) {
            visit(replacementPoint, replacementCharacter);
        } else {
            visit(point, text.substr(0, length));
        }
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
}

/// Returns true for Unicode control characters. Terminals also execute the ones above U+007F.
constexpr bool isControlPoint(char32_t point)
{
    return point < 0x20 || (point >= 0x7F && point < 0xA0);
}

/// Returns true for the characters that end a line in Unicode.
constexpr bool endsLine(char32_t point)
{
    return (point >= '\n' && point <= '\r') || point == 0x85 || point == 0x2028 || point == 0x2029;
}

/// Escapes control characters and unusual line ends, as in `\u001b`, but keeps tabs, "\n" and
/// "\r\n". The result is valid UTF-8. JSON input keeps its meaning, because JSON has the same
/// escapes.
inline std::string printable(std::string_view text)
{
    if (std::ranges::all_of(text, [](char c) { return (c >= ' ' && c <= '~') || c == '\n'; })) {
        return std::string(text);
    }
    std::string out;
    out.reserve(text.size());
    forEachCharacter(text, [&](char32_t point, std::string_view bytes) {
        const bool stays = point == '\t' || point == '\n'
            || (point == '\r'
                && text.substr(static_cast<std::size_t>(bytes.data() - text.data()))
                       .starts_with("\r\n"));
        if (stays || !(isControlPoint(point) || endsLine(point))) {
            out += bytes;
            return;
        }
        out += "\\u";
        for (const unsigned shift : {12U, 8U, 4U, 0U}) {
            out += std::string_view("0123456789abcdef")[(point >> shift) & 0xFU];
        }
    });
    return out;
}

/// Like printable(), but returns a single line: line feeds and carriage returns become the escapes
/// `\n` and `\r`.
inline std::string printableLine(std::string_view text)
{
    std::string out;
    for (const char c : text) {
        if (c == '\n' || c == '\r') {
            out += c == '\n' ? "\\n" : "\\r";
        } else {
            out += c;
        }
    }
    return printable(out);
}

} // namespace lightcone::describe

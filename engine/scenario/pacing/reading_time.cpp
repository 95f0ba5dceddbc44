#include "engine/scenario/pacing/reading_time.h"

#include "engine/describe/utf8.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace lightcone::scenario::pacing {
namespace {

using std::chrono::milliseconds;

constexpr auto forWord = milliseconds(300); ///< 200 words a minute
constexpr auto forCharacter = milliseconds(200); ///< 300 Chinese characters a minute
constexpr auto toBegin = milliseconds(1000); ///< to find the text and look at the picture

char32_t codePointOf(std::string_view bytes)
{
    constexpr std::array<unsigned, 5> leadBits{0, 0x7F, 0x1F, 0x0F, 0x07};
    char32_t code = static_cast<unsigned char>(bytes.front()) & leadBits.at(bytes.size());
    for (const char c : bytes.substr(1)) {
        code = (code << 6) | (static_cast<unsigned char>(c) & 0x3F);
    }
    return code;
}

/// Returns true for a Chinese, Japanese or Korean character of a script without spaces between
/// words.
bool isIdeograph(char32_t code)
{
    constexpr std::array<std::pair<char32_t, char32_t>, 4> blocks{
        {{0x3040, 0x30FF}, {0x3400, 0x9FFF}, {0xF900, 0xFAFF}, {0x20000, 0x3FFFF}}};
    return std::ranges::any_of(
        blocks, [code](const auto& block) { return code >= block.first && code <= block.second; });
}

/// Returns false for punctuation and symbols, such as "–" and "，", which do not count as words.
bool isLetter(char32_t code)
{
    if (code < 0x80) {
        const auto c = static_cast<char>(code);
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }
    const bool isSymbol = (code >= 0x80 && code < 0xC0) || (code >= 0x2000 && code < 0x3040)
        || (code >= 0xFE30 && code < 0xFE70) || (code >= 0xFF00 && code < 0xFF10);
    return !isSymbol;
}

} // namespace

Duration readingTime(std::string_view text)
{
    std::int64_t words = 0;
    std::int64_t characters = 0;
    bool inWord = false;
    while (!text.empty()) {
        const auto length = std::max(describe::utf8Length(text), std::size_t{1});
        const auto code = codePointOf(text.substr(0, length));
        text.remove_prefix(length);
        if (isIdeograph(code)) {
            ++characters;
            inWord = false;
        } else if (code == ' ' || code == '\n' || code == '\t') {
            inWord = false;
        } else if (!inWord && isLetter(code)) {
            ++words;
            inWord = true;
        }
    }
    if (words + characters == 0) {
        return Duration::zero();
    }
    return toBegin + words * forWord + characters * forCharacter;
}

} // namespace lightcone::scenario::pacing

#pragma once

#include <string>
#include <string_view>

/// Classifies ASCII characters and converts their case. Unlike <cctype>, these functions do not
/// depend on the locale.
namespace lightcone::ascii {

constexpr bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

constexpr bool isUpper(char c)
{
    return c >= 'A' && c <= 'Z';
}

constexpr bool isLower(char c)
{
    return c >= 'a' && c <= 'z';
}

constexpr bool isAlpha(char c)
{
    return isUpper(c) || isLower(c);
}

constexpr bool isAlnum(char c)
{
    return isAlpha(c) || isDigit(c);
}

constexpr bool isHexDigit(char c)
{
    return isDigit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
}

constexpr bool isControl(char c)
{
    return static_cast<unsigned char>(c) < 0x20 || c == 0x7F;
}

constexpr char toLower(char c)
{
    return isUpper(c) ? static_cast<char>(c - 'A' + 'a') : c;
}

constexpr char toUpper(char c)
{
    return isLower(c) ? static_cast<char>(c - 'a' + 'A') : c;
}

inline std::string lowerCase(std::string_view text)
{
    std::string lower(text);
    for (auto& each : lower) {
        each = toLower(each);
    }
    return lower;
}

} // namespace lightcone::ascii

#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace lightcone::real::logs {

/// Matches the start of a text against a printf-like format. `%d` matches a number, `%x` a
/// hexadecimal id, and `%s` any text up to the format's next character.
class FormatScanner
{
public:
    bool operator()(std::string_view text, std::string_view form);

    /// Returns the text that matched a placeholder of the last matching format. `place` counts from
    /// 0.
    [[nodiscard]] std::string_view field(std::size_t place) const { return m_fields.at(place); }
    [[nodiscard]] std::uint64_t number(std::size_t place) const { return m_numbers.at(place); }
    [[nodiscard]] std::string_view rest() const { return m_rest; }

private:
    std::array<std::string_view, 8> m_fields{};
    std::array<std::uint64_t, 8> m_numbers{};
    std::string_view m_rest;
};

inline bool containsText(std::string_view text, std::string_view part)
{
    return text.find(part) != std::string_view::npos;
}

/// Removes the prefix from the text. Returns false if the text does not start with the prefix.
inline bool takePrefix(std::string_view& text, std::string_view prefix)
{
    const bool has = text.starts_with(prefix);
    text.remove_prefix(has ? prefix.size() : 0);
    return has;
}

inline std::string_view withoutIndent(std::string_view text)
{
    const auto first = text.find_first_not_of(" \t");
    return first == std::string_view::npos ? std::string_view() : text.substr(first);
}

/// Returns the text after the first occurrence of `part`, or an empty view if `part` does not
/// occur.
inline std::string_view textAfter(std::string_view text, std::string_view part)
{
    const auto at = text.find(part);
    return at == std::string_view::npos ? std::string_view() : text.substr(at + part.size());
}

} // namespace lightcone::real::logs

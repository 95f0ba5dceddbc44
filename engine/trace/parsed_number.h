#pragma once

#include <charconv>
#include <optional>
#include <string_view>

namespace lightcone::trace {

/// Parses the whole text as a number. Returns nullopt if the text is not a number, or is out of
/// range for the type.
template <class Number>
std::optional<Number> parsedNumber(std::string_view text)
{
    Number number{};
    const auto* const end = text.data() + text.size();
    const auto [last, error] = std::from_chars(text.data(), end, number);
    return error == std::errc() && last == end ? std::optional(number) : std::nullopt;
}

} // namespace lightcone::trace

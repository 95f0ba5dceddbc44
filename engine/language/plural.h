#pragma once

#include <concepts>
#include <string>
#include <string_view>

/// The rule for English plurals: a count of exactly 1 takes the singular, and every other count the
/// plural. The window's own texts get the same rule from Qt's `%n`.
namespace lightcone::language {

/// Returns the form that fits the count: `plural(1, "{} node is down", "{} nodes are down")`.
/// Choose the form before you translate it, and translate both forms.
template <std::integral Count>
constexpr std::string_view plural(Count count, std::string_view one, std::string_view other)
{
    return count == 1 ? one : other;
}

/// Returns the count with its noun: "1 entry", "3 entries".
template <std::integral Count>
std::string counted(Count count, std::string_view one, std::string_view other)
{
    return std::to_string(count) + ' ' + std::string(plural(count, one, other));
}

/// Returns the count with a noun whose plural ends in "s": "1 node", "3 nodes".
template <std::integral Count>
std::string counted(Count count, std::string_view noun)
{
    return counted(count, noun, std::string(noun) + 's');
}

} // namespace lightcone::language

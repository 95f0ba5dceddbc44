#pragma once

#include <string>
#include <string_view>

/// Quoting in the text form of values: which strings need quotes, and how they are escaped.
namespace lightcone::describe {

/// Returns the text as one word: bare if a parser cannot mistake it for something else, otherwise
/// quoted and escaped.
std::string asWord(std::string_view text);

/// Returns the text in quotes: "two \"words\"". Uses the escapes \n and \t, and \xNN for bytes that
/// are not printable or not UTF-8.
std::string quoted(std::string_view text);

/// Returns the length of the unquoted word at the start of `text`.
std::size_t bareWordLength(std::string_view text);

/// Parses the quoted string at the start of `text` into `out`, and returns its length in `text`. If
/// the string is unterminated or has an unknown escape, returns 0 and sets `wrongAt` to the error's
/// position.
std::size_t readQuoted(std::string_view text, std::string& out, std::size_t& wrongAt);

} // namespace lightcone::describe

#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace lightcone::describe {

/// Returns the length of the UTF-8 sequence at the start of `text`. Returns 0 for a stray or
/// missing continuation byte, an overlong form, a surrogate, or the end of the text.
std::size_t utf8Length(std::string_view text);

/// Replaces every byte that is not valid UTF-8 with U+FFFD.
std::string asUtf8(std::string_view text);

/// Returns the longest prefix of at most `most` bytes that does not split a character.
std::string_view utf8Prefix(std::string_view text, std::size_t most);

} // namespace lightcone::describe

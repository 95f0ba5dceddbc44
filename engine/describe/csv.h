#pragma once

#include <string>
#include <string_view>

namespace lightcone::describe {

/// Returns the text as a CSV field: quoted if necessary, with quotes doubled (RFC 4180 §2). Text
/// that begins like a formula gets a leading apostrophe, because spreadsheets would evaluate it
/// even in quotes.
std::string csvField(std::string_view text);

} // namespace lightcone::describe

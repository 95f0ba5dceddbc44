#pragma once

#include <string>
#include <string_view>

namespace lightcone::describe {

/// The beginning of every key that generated traffic uses on a cluster that may hold a user's data.
inline constexpr std::string_view generatedKeyPrefix = "lightcone-traffic-";

/// Abbreviates the generated keys in a text for display: "lightcone-traffic-3" becomes "~3".
std::string withShortKeys(std::string text);

} // namespace lightcone::describe

#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace lightcone::render {

/// Returns the replacement if the text matches the pattern. Each {} of the pattern matches any part
/// of the text, and that part fills the next {} of the replacement:
/// `rewriteByPattern("value 7", "value {}", "it is {}")` is "it is 7".
std::optional<std::string> rewriteByPattern(std::string_view text, std::string_view pattern,
                                            std::string_view replacement);

} // namespace lightcone::render

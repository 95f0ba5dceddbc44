#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::actions {

/// Returns the known word that the user probably meant, or nullptr if no word is similar.
const std::string* closestMatch(std::string_view word, const std::vector<std::string>& known);

/// Returns a hint for an unknown word: "did you mean 'crash'?" or "expected one of: put, get".
/// Returns an empty string if `known` is empty.
std::string suggestion(std::string_view word, const std::vector<std::string>& known);

} // namespace lightcone::faults::actions

#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::faults::actions {

/// The known word that was probably meant; nullptr if none is near.
const std::string* closestMatch(std::string_view word, const std::vector<std::string>& known);

/// A hint for an unknown word: "did you mean 'crash'?" or "expected one of: put, get". Empty when
/// no words are known.
std::string suggestion(std::string_view word, const std::vector<std::string>& known);

} // namespace lightcone::faults::actions

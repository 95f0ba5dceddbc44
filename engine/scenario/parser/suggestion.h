#pragma once

#include "engine/faults/actions/suggestion.h"
#include "engine/node/card.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::scenario::parser {

using faults::actions::closestMatch;
using faults::actions::suggestion;

/// Returns a hint such as "did you mean 'request put x 1'?" if the statement begins with a
/// request's name; otherwise an empty string.
std::string requestSuggestion(std::string_view statement, const node::Card&);

} // namespace lightcone::scenario::parser

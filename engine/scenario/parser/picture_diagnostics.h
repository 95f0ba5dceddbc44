#pragma once

#include "engine/node/card.h"

#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// Finds unknown names in a card's pictures: boards, meanings, types, fields and enumerators.
/// Returns one sentence for each, with the closest known name.
std::vector<std::string> pictureDiagnostics(const node::Card&);

/// Returns the diagnostics of all loaded protocols.
std::vector<std::string> pictureDiagnostics();

} // namespace lightcone::scenario::parser

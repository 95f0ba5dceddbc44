#pragma once

#include "engine/node/card.h"

#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// The words of a card's pictures that name nothing: boards, meanings, types, fields and
/// enumerators. One sentence for each, with the nearest word.
std::vector<std::string> pictureDiagnostics(const node::Card&);

/// Those of all protocols that are loaded.
std::vector<std::string> pictureDiagnostics();

} // namespace lightcone::scenario::parser

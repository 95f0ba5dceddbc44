#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::parser {

/// Returns the scenario's text with the given line written at its position. All lines keep their
/// numbers.
std::string withLineReplaced(std::string_view text, const Line&);

} // namespace lightcone::scenario::parser

#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::parser {

/// Like parseLine(), but for words that carry their positions in a file. Throws an Error instead of
/// returning it.
Line parseLogicalLine(faults::actions::LogicalLine, std::string_view protocol);

} // namespace lightcone::scenario::parser

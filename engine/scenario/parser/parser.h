#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::parser {

/// As parseLine(), for words that keep their places in a file. It throws its Error.
Line parseLogicalLine(faults::actions::LogicalLine, std::string_view protocol);

} // namespace lightcone::scenario::parser

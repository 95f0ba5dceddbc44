#pragma once

#include "engine/scenario/parser/scenario.h"

/// Faults with a duration, such as `crash n2 for 1s`. The next line does not wait for the fault to
/// end.
namespace lightcone::scenario::parser {

/// Returns the scenario's text without the duration of the given line's fault. All lines keep their
/// numbers.
std::string withoutFaultDuration(std::string_view text, Line);

} // namespace lightcone::scenario::parser

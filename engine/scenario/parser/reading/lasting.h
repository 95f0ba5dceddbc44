#pragma once

#include "engine/scenario/parser/scenario.h"

/// Faults that end by themselves: `crash n2 for 1s`. The next line does not wait for that.
namespace lightcone::scenario::parser {

/// The act that ends a fault: `restart n2` for `crash n2`. Nothing if no single act does.
std::optional<Act> repairOf(const Act&);

/// A scenario's text in which the fault of that line stays. All lines keep their numbers.
std::string withoutFaultDuration(std::string_view text, Line);

} // namespace lightcone::scenario::parser

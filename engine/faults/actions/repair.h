#pragma once

#include "engine/faults/actions/act.h"

namespace lightcone::faults::actions {

/// Returns the fault's inverse on the same targets: `restart n2` for `crash n2`. The inverse also
/// ends overlapping faults of the same kind. Returns nullopt if no single action ends the fault.
std::optional<Act> repairOf(const Act&);

/// Returns the action that ends only this fault: `end crash n2` for `crash n2`. Returns nullopt
/// where repairOf() does.
std::optional<EndFault> endOf(const Act&);

} // namespace lightcone::faults::actions

#pragma once

#include "engine/script/port.h"

/// The end of a fault such as `crash leader for 1s`. `index` is the place of its line.
namespace lightcone::script {

/// Call it before the fault: a role or a query may mean another node later. The error says that
/// this run cannot keep the node in mind.
Result<void> rememberTargets(const scenario::PlannedLine&, std::size_t index, Port&);

/// The line that ends the fault on the nodes that it has hit.
scenario::PlannedLine repairLineOf(const scenario::PlannedLine&, std::size_t index, const Port&);

} // namespace lightcone::script

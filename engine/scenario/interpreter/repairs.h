#pragma once

#include "engine/scenario/interpreter/run_port.h"

#include <map>
#include <span>

/// The end of a fault such as `crash leader for 1s`. `index` is the place of its line.
namespace lightcone::scenario::interpreter {

/// Call it before the fault: a role or a query may mean another node later. The error says that
/// this run cannot keep the node in mind.
Result<void> rememberTargets(const parser::PlannedLine&, std::size_t index, RunPort&);

struct RepairStep
{
    std::optional<parser::PlannedLine> line{}; ///< nothing: other cuts need all of its links
    bool isLast = true;
};

/// The next act that ends the fault on the nodes that it has hit. A cut takes several where its
/// plain repair would also heal another one. `done` are the lines that have run, and `ends` has
/// the deadlines of those whose `for` has not ended.
RepairStep nextRepairStep(std::span<const parser::PlannedLine> done, std::size_t index,
                          const std::map<std::size_t, Instant>& ends, RunPort&);

} // namespace lightcone::scenario::interpreter

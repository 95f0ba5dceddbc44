#pragma once

#include "engine/scenario/interpreter/run_port.h"

#include <map>
#include <span>

/// Repairs of faults that have a duration, such as `crash leader for 1s`. `index` is the index of
/// the fault's line.
namespace lightcone::scenario::interpreter {

/// Remembers the nodes that the fault will hit. Call this before the fault, because a role or a
/// query may select another node later. Returns an error if this run cannot remember the node.
Result<void> rememberTargets(const parser::PlannedLine&, std::size_t index, RunPort&);

struct RepairStep
{
    /// Nullopt if other cuts still need all links of this cut.
    std::optional<parser::PlannedLine> line{};
    bool isLast = true;
};

/// Returns the next act that ends the fault on the nodes that it hit. A cut needs several acts if
/// its plain repair would also heal another cut. `done` lists the lines that have run, and `ends`
/// maps the lines whose `for` has not expired to their deadlines.
RepairStep nextRepairStep(std::span<const parser::PlannedLine> done, std::size_t index,
                          const std::map<std::size_t, Instant>& ends, RunPort&);

} // namespace lightcone::scenario::interpreter

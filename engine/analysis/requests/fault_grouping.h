#pragma once

#include "engine/analysis/requests/fault_list.h"
#include "engine/analysis/requests/fault_targets.h"
#include "engine/faults/actions/stored_act.h"

#include <span>
#include <vector>

namespace lightcone::analysis::requests {

/// An occurrence before it is grouped with others.
struct SingleFault
{
    faults::actions::FaultOccurrence occurrence{};
    const faults::actions::Act* written = nullptr; ///< the recorded line; nullptr if unknown
};

struct GroupingInputs
{
    const trace::Trace& trace;
    const FaultTargets& targets;
    std::span<const faults::actions::RepeatedAct> repeatedLines;
    Instant now;
};

/// Joins the acts that are one fault, and the occurrences that repeat one fault. The result's
/// `revision` is not set.
FaultSnapshot groupFaults(std::vector<SingleFault>, const GroupingInputs&);

} // namespace lightcone::analysis::requests

#pragma once

#include "engine/scenario/interpreter/run_port.h"

#include <optional>
#include <span>

/// How release 0.6 ended a fault with `for`. Its runs must repeat exactly, so do not correct this.
namespace lightcone::scenario::interpreter {

struct OldRepairStep
{
    std::optional<parser::Act> act{}; ///< nullopt if there is nothing to repair
    bool isLast = true;
    friend bool operator==(const OldRepairStep&, const OldRepairStep&) = default;
};

/// A fault whose `for` has not been executed yet.
struct TimedFault
{
    const parser::Act* act = nullptr; ///< with the nodes that were hit
    bool endsLater = false; ///< false if the fault also ends now
};

/// Returns the next act that ends the fault. This is the plain inverse, except that a cut needs
/// several acts if its inverse would also heal another cut. `done` lists the lines that have run.
OldRepairStep nextOldRepairStep(const parser::Act& fault, std::span<const TimedFault> others,
                                std::span<const parser::PlannedLine> done, const RunPort&);

} // namespace lightcone::scenario::interpreter

#pragma once

#include "engine/describe/text.h"
#include "engine/sim/actions.h"
#include "engine/sim/faults.h"

#include <span>
#include <string>

namespace lightcone::sim {

/// Returns the action with the names of its nodes. A Load loses its settings, and an Annotation is
/// not allowed.
faults::actions::Act toAct(const Action&, const describe::NodeNames&,
                           std::span<const std::string> timers = {});

/// Returns the scenario line for an action: "crash n3", "partition {n1 n2} {n3 n4 n5}". `timers`
/// has the timer names from the protocol's card. A Load and an Annotation have no scenario line,
/// and become a text in brackets.
std::string toLine(const Action&, const describe::NodeNames&, std::span<const std::string> timers);

/// Returns the scenario line for a rule: "rule hold Vote from n3", "rule delay 5ms any to n2 times
/// 3 chance 0.2".
std::string toLine(const Rule&, const describe::NodeNames&);

} // namespace lightcone::sim

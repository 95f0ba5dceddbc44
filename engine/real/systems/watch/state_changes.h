#pragma once

#include "engine/describe/value.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::real::systems {

/// Returns notes on what has changed between two polled states of a member: its role, its epoch,
/// whom it follows, and badges such as alarms. If the member was unreachable, `before` does not
/// exist().
std::vector<std::string> describeStateChanges(const trace::RunInfo&, const describe::Value& before,
                                              const describe::Value& after);

} // namespace lightcone::real::systems

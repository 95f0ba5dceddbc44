#pragma once

#include "engine/real/programs/workloads/workload.h"
#include "engine/trace/trace.h"

#include <vector>

namespace lightcone::real::programs {

/// Adds to the breaches of a set or a counter where their value stopped or which writes collided,
/// and lets them lead to that event.
void explainViolations(const trace::Trace&, std::vector<Verdict>&);

} // namespace lightcone::real::programs

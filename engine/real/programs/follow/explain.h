#pragma once

#include "engine/real/programs/workloads/workload.h"
#include "engine/trace/trace.h"

#include <vector>

namespace lightcone::real::programs {

/// Extends each violation of a set or counter workload with its cause: where the value stopped
/// spreading, or which writes collided. The verdict then points to the event of that cause.
void explainViolations(const trace::Trace&, std::vector<Verdict>&);

} // namespace lightcone::real::programs

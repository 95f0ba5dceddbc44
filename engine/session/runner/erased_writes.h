#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/sim/simulation.h"
#include "engine/trace/trace.h"

namespace lightcone::session {

/// Broken if no disk has an acknowledged write any more, although no restored or replaced disk took
/// its last copy. It reads only the history and the disks, and nothing of the guard that it judges.
analysis::checkers::Verdict verdictOnErasedWrites(const trace::TracePtr&, const sim::Simulation&);

} // namespace lightcone::session

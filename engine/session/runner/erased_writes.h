#pragma once

#include "engine/analysis/checkers/verdict.h"
#include "engine/sim/simulation.h"
#include "engine/trace/trace.h"

namespace lightcone::session {

/// Returns a failed verdict if an acknowledged write is on no disk any more, although its last copy
/// was not on a restored or replaced disk. Reads only the history and the disks, so it is
/// independent of the guard against restored disks, which it checks.
analysis::checkers::Verdict verdictOnErasedWrites(const trace::TracePtr&, const sim::Simulation&);

} // namespace lightcone::session

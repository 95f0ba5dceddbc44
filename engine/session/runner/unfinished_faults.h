#pragma once

#include "engine/scenario/interpreter/interpreter.h"
#include "engine/trace/trace.h"

#include <vector>

namespace lightcone::session {

/// Returns lines that repeat only what an unfinished fault has done so far. The first line replaces
/// the fault's line. The others are interventions (`at #N`) for occurrences that still last.
std::vector<scenario::parser::Line> linesSoFar(const scenario::interpreter::UnfinishedFault&,
                                               const scenario::parser::Plan&, const trace::Trace&);

} // namespace lightcone::session

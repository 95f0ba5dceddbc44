#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/search/find/shrink.h"
#include "engine/trace/trace.h"

namespace lightcone::search::find {

/// Shrinks a run that has no scenario, such as one that began on real nodes. Its faults and
/// requests up to event `last` are done again in simulations, until one fails in the same way.
/// The error says that the run does not fail, or that no simulation did.
Result<FailingScenario> reproduceInSimulation(const trace::TracePtr&, EventId last,
                                              const Progress& = {});

} // namespace lightcone::search::find

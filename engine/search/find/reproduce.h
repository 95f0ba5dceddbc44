#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/search/find/shrink.h"
#include "engine/trace/trace.h"

namespace lightcone::search::find {

/// Finds and shrinks a scenario for a run that has none, such as a run that began on real nodes.
/// Repeats the run's faults and requests up to event `last` in simulations, until a simulation
/// fails in the same way. Returns an error if the run does not fail, or if no simulation does.
Result<FailingScenario> reproduceInSimulation(const trace::TracePtr&, EventId last,
                                              const Progress& = {});

} // namespace lightcone::search::find

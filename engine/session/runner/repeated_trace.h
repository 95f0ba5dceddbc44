#pragma once

#include "engine/core/progress.h"
#include "engine/session/runner/traced_simulation.h"

#include <memory>
#include <optional>

namespace lightcone::session {

/// The simulation of a recorded run, up to the recording's end or their first difference.
struct RepeatedTrace
{
    std::unique_ptr<TracedSimulation> simulation;
    std::optional<EventId> firstDifference{};
};

/// Simulates a recorded run again. The words of notes and other texts are not compared. Returns an
/// error only if cancelled.
Result<RepeatedTrace> repeatTrace(const trace::Trace& recorded, const scenario::parser::PlanPtr&,
                                  const Progress&);

} // namespace lightcone::session

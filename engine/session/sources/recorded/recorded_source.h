#pragma once

#include "engine/session/runner/recording.h"
#include "engine/session/session.h"

#include <memory>

namespace lightcone::session {

/// A session that shows a run from a file, as it was recorded. If it was simulated and this build
/// repeats it event by event, its forks are simulations. known: the protocols for them.
std::unique_ptr<Session> recordedSession(const Recording&,
                                         scenario::parser::Protocols known = node::catalog());

class TracedSimulation;

/// Simulates a recorded run again, event by event. The error says why that is not possible.
Result<std::unique_ptr<TracedSimulation>> repeatRecording(const trace::Trace&, const Progress&);

} // namespace lightcone::session

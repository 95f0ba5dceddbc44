#pragma once

#include "engine/session/runner/recording.h"
#include "engine/session/session.h"

#include <memory>

namespace lightcone::session {

/// Returns a session that shows a recorded run from a file. If the run was simulated and this build
/// reproduces it event by event, its forks are simulations. `known` lists the protocols available
/// for those forks.
std::unique_ptr<Session> recordedSession(const Recording&,
                                         scenario::parser::Protocols known = node::catalog());

class TracedSimulation;

/// Simulates a recorded run again, event by event. Returns an error if that is not possible.
Result<std::unique_ptr<TracedSimulation>> repeatRecording(const trace::Trace&, const Progress&);

} // namespace lightcone::session

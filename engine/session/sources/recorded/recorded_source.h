#pragma once

#include "engine/session/runner/recording.h"
#include "engine/session/session.h"

#include <memory>

namespace lightcone::session {

/// A session that shows a run from a file, as it was recorded. If it was simulated and this build
/// repeats it event by event, its forks are simulations. known: the protocols for them.
std::unique_ptr<Session> recordedSession(const Recording&,
                                         scenario::Protocols known = node::catalog());

} // namespace lightcone::session

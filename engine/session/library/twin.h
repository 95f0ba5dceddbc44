#pragma once

#include "engine/session/runner/recording.h"

#include <string>

namespace lightcone::session {

/// Runs the simulated twin of a lesson in step with a run of the real system: each simulated act
/// waits until the time of the next real act with the same verb.
Result<Recording> recordTwin(const std::string& path, const trace::Trace& real,
                             const Progress& = {});

} // namespace lightcone::session

#pragma once

#include "engine/core/progress.h"
#include "engine/session/runner/recording.h"

#include <filesystem>

namespace lightcone::real::cluster {

/// Opens one part of a flight recording from its stored events and states, up to the first damage.
/// Where the part has only inputs, this build's steps repeat them as far as they agree with the
/// recording, and the remaining inputs are listed. A part that this build has recorded also
/// includes the previous part, because the last part may be very short.
Result<session::Recording> openFlight(const std::filesystem::path&, const Progress& = {});

} // namespace lightcone::real::cluster

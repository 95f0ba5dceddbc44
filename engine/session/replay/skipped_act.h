#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <string>

namespace lightcone::session {

/// A past act that no longer applies in a replay.
struct SkippedAct
{
    EventId act{}; ///< the Act event in the original run
    Instant at{};
    std::string line{}; ///< the act's line, with node names
    std::string why{}; ///< "n4 has not crashed"
};

} // namespace lightcone::session

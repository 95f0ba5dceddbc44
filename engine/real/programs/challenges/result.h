#pragma once

#include "engine/real/programs/challenges/challenges.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::real::programs {

/// What a run that is over has recorded about itself. Recordings have it too.
struct RecordedResult
{
    const Challenge* challenge = nullptr;
    bool otherSettings = false; ///< than those of the challenge
    std::vector<std::string> figures{}; ///< "availability: 100%"; without those that are targets
};

/// Empty until the run is over.
RecordedResult recordedResultOf(const trace::Trace&, EventId last);

/// How the run up to that event has met each target. They are open until it is over. A recording
/// has only the targets that the challenge had then.
std::vector<TargetOutcome> targetOutcomesOf(const Challenge&, const trace::Trace&, EventId last);

} // namespace lightcone::real::programs

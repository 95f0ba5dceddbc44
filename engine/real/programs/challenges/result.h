#pragma once

#include "engine/real/programs/challenges/challenges.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::real::programs {

/// The result that a finished run has recorded in its trace, so it is also available in saved runs.
struct RecordedResult
{
    const Challenge* challenge = nullptr;
    bool otherSettings = false; ///< true if the run's settings differ from the challenge's
    /// Metrics such as "availability: 100%", except those that are targets.
    std::vector<std::string> figures{};
};

/// Reads the recorded result from the trace. The result is empty until the run has finished.
RecordedResult recordedResultOf(const trace::Trace&, EventId last);

/// Returns the outcome of each target as of event `last`. Targets are open until the run has
/// finished. A saved run has only the targets that the challenge had when the run was recorded.
std::vector<TargetOutcome> targetOutcomesOf(const Challenge&, const trace::Trace&, EventId last);

} // namespace lightcone::real::programs

#pragma once

#include "engine/explain/episodes/request/request_explanation.h"
#include "engine/explain/episodes/request_tracker.h"

namespace lightcone::explain::episodes {

/// nullptr if none fits. A request that still waits in line cannot be picked.
const analysis::requests::Request* selectRequest(const analysis::requests::RequestAnalysis&,
                                                 const RequestSelector&, Instant now);

/// `findings` has the faults of the run.
RequestExplanation buildExplanation(const analysis::requests::RequestAnalysis&,
                                    const RequestTracker&, const analysis::requests::Request&,
                                    const std::vector<Episode>& findings, Instant now);

} // namespace lightcone::explain::episodes

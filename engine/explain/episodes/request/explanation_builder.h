#pragma once

#include "engine/explain/episodes/request/request_explanation.h"
#include "engine/explain/episodes/request_tracker.h"

namespace lightcone::explain::episodes {

/// Returns the request that matches the selector, or nullptr. A request that is still queued cannot
/// be selected.
const analysis::requests::Request* selectRequest(const analysis::requests::RequestAnalysis&,
                                                 const RequestSelector&, Instant now);

/// `findings` must contain the run's faults.
RequestExplanation buildExplanation(const analysis::requests::RequestAnalysis&,
                                    const RequestTracker&, const analysis::requests::Request&,
                                    const std::vector<Episode>& findings, Instant now);

} // namespace lightcone::explain::episodes

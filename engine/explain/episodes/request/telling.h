#pragma once

#include "engine/explain/episodes/request/request_story.h"
#include "engine/explain/episodes/service.h"

namespace lightcone::explain::episodes {

/// nullptr if none fits. A request that still waits in line cannot be picked.
const analysis::requests::Request* pickedRequest(const analysis::requests::Analysis&,
                                                 const RequestPick&, Instant now);

/// `findings` has the faults of the run.
RequestExplanation tellRequest(const analysis::requests::Analysis&, const ServiceTracker&,
                         const analysis::requests::Request&, const std::vector<Episode>& findings,
                         Instant now);

} // namespace lightcone::explain::episodes

#pragma once

#include "engine/explain/episodes/request/request_story.h"
#include "engine/explain/episodes/service.h"

namespace lightcone::episodes {

/// nullptr if none fits. A request that still waits in line cannot be picked.
const analysis::Request* pickedRequest(const analysis::Analysis&, const RequestPick&, Instant now);

/// `findings` has the faults of the run.
RequestStory tellRequest(const analysis::Analysis&, const ServiceTracker&, const analysis::Request&,
                         const std::vector<Episode>& findings, Instant now);

} // namespace lightcone::episodes

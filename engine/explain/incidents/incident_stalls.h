#pragma once

#include "engine/explain/incidents/incident.h"

namespace lightcone::explain::incidents {

/// The requests that an incident has harmed.
struct HarmedRequests
{
    /// The requests that ended without success, apart from routine failures.
    std::vector<const analysis::requests::Request*> errors{};
    std::vector<const analysis::requests::Request*> slow{}; ///< successful or pending
};

/// Sets Incident::stalls and Incident::isLedByStall. The incident must have its lines.
void addStalls(Incident&, const HarmedRequests&, const analysis::requests::RequestAnalysis&,
               const episodes::EpisodeLog&);

} // namespace lightcone::explain::incidents

#pragma once

#include "engine/explain/incidents/incident_stalls.h"

namespace lightcone::explain::incidents {

/// Finds what the harmed requests have in common, if the incident has spared other requests.
AffectedClients affectedClientsOf(const Incident&, const HarmedRequests&,
                                  const analysis::requests::RequestAnalysis&);

} // namespace lightcone::explain::incidents

#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/incidents/incident.h"

namespace lightcone::explain::incidents {

/// A `load` act.
struct LoadChange
{
    IncidentEvent line{};
    bool changesRate = false; ///< of a load that was running
    bool isClosed = false;
};

std::vector<LoadChange> loadChangesOf(const trace::Trace&, EventId last);

/// Gives an incident, whose range is known, its lines and its suspects.
void addEventsAndSuspects(Incident&, const analysis::requests::RequestAnalysis&,
                          const episodes::EpisodeLog&, std::span<const LoadChange>);

} // namespace lightcone::explain::incidents

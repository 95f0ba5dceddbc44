#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/incidents/incident.h"

namespace lightcone::explain::incidents {

/// A change of the load by a `load` act.
struct LoadChange
{
    IncidentEvent line{};
    bool changesRate = false; ///< true if the act changes the rate of a running load
    bool isClosed = false;
};

std::vector<LoadChange> loadChangesOf(const trace::Trace&, EventId last);

/// Fills Incident::lines and Incident::suspects. The incident's range must be set. `next` is when
/// the next incident may begin.
void addEventsAndSuspects(Incident&, const analysis::requests::RequestAnalysis&,
                          const episodes::EpisodeLog&, std::span<const LoadChange>, Instant next);

} // namespace lightcone::explain::incidents

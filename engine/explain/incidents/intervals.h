#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/incidents/incident.h"

namespace lightcone::explain::incidents {

/// A time in which faults act or harm lasts.
struct IncidentInterval
{
    Instant from{};
    Instant to{};
    EventId event{}; ///< with which it begins
    std::optional<Instant> repaired{}; ///< the end of its last fault; nothing without a fault
    bool hasOpenFault = false;
    std::optional<Instant> lastError{};
    std::optional<Instant> outageFrom{}; ///< of its first outage
    std::optional<Instant> impactEnds{};
};

/// The latency above which a request is slow, rounded up to the digits with which it is told.
Duration slowThresholdOf(const analysis::requests::RequestAnalysis&);

/// Whether a request has ended without success, and not as it could have without any fault.
bool isHarmfulError(const analysis::requests::RequestAnalysis&, const analysis::requests::Request&);

/// By time. They do not overlap.
std::vector<IncidentInterval> incidentIntervalsOf(const analysis::requests::RequestAnalysis&,
                                                  const episodes::EpisodeLog&);

} // namespace lightcone::explain::incidents

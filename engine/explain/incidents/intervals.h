#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/explain/incidents/incident.h"

namespace lightcone::explain::incidents {

/// An interval in which faults are active or their impact lasts.
struct IncidentInterval
{
    Instant from{};
    Instant to{};
    EventId event{}; ///< the event that begins the interval
    std::optional<Instant> repaired{}; ///< when the last fault ended; nullopt without a fault
    bool hasOpenFault = false;
    std::optional<Instant> lastError{};
    std::optional<Instant> outageFrom{}; ///< the start of the first outage
    std::optional<Instant> impactEnds{};
};

inline bool isViolation(const episodes::Episode& episode)
{
    return episode.kind == episodes::EpisodeKind::BrokenCheck && !episode.isSuspect;
}

/// Returns true if a request ended unsuccessfully, in a way that it could not have without a fault.
bool isHarmfulError(const analysis::requests::RequestAnalysis&, const analysis::requests::Request&);

/// Returns true if such errors also occurred before, and their share is not significantly larger
/// during the incident.
bool isNoMoreFrequent(std::uint64_t errorsDuring, const analysis::metrics::OutcomeCounts& during,
                      std::uint64_t errorsBefore, const analysis::metrics::OutcomeCounts& before);

/// Returns true if one kind of error also occurred before the first fault, and is not significantly
/// more frequent in the incident. Only an imported history is judged this way: its clients see
/// errors in a healthy system too, and it cannot be run again without the fault.
bool isAtBaseline(const Incident&, std::uint64_t analysis::metrics::OutcomeCounts::* errors,
                  const trace::RunInfo&);

/// Returns the intervals sorted by time. They do not overlap.
std::vector<IncidentInterval> incidentIntervalsOf(const analysis::requests::RequestAnalysis&,
                                                  const episodes::EpisodeLog&);

} // namespace lightcone::explain::incidents

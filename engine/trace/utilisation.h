#pragma once

#include "engine/trace/queues.h"

#include <vector>

namespace lightcone::trace {

/// How busy one CPU or link was within a time range.
struct UtilisationTotal
{
    Resource resource = Resource::None;
    NodeId node{};
    NodeId peer{}; ///< only for Resource::Link
    double mean = 0; ///< in percent
    std::uint32_t peak = 0; ///< in percent, in the busiest utilisationPeriod
};

/// Returns the utilisation of each limited resource that was used in [from, to], the busiest first.
/// The range is widened to whole periods, and ends with the trace's last complete period. Defined
/// in queues.cpp.
std::vector<UtilisationTotal> utilisationBetween(const Trace&, Instant from, Instant to);

} // namespace lightcone::trace

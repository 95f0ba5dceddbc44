#pragma once

#include "engine/analysis/requests/requests.h"

namespace lightcone::analysis::requests {

/// Returns true if the card says that the request changes nothing.
bool isRead(const Request&, const trace::RunInfo&);

/// Returns the outages of writes that touch [from, to], and in which reads went on. The rule is
/// that of any outage, applied to the writes alone. The run ends at `now`.
std::vector<Outage> writeOutagesBetween(const RequestTracker&, const trace::RunInfo&, Instant from,
                                        Instant to, Instant now);

} // namespace lightcone::analysis::requests

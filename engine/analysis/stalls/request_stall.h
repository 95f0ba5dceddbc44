#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/analysis/stalls/cluster_stalls.h"

#include <variant>

namespace lightcone::analysis::stalls {

/// The stall in which a request lost most of its time: none, one of the ClusterStallLog, or the
/// part of a stall that the request's own path shows.
using RequestStall = std::variant<std::monostate, const ClusterStall*, Stall>;

/// Finds the stall of a slow or failed request. `path` is the request's critical path up to `now`.
RequestStall stallOfRequest(const requests::Request&, const requests::CriticalPath& path,
                            Instant now, const requests::RequestAnalysis&, const ClusterStallLog&);

} // namespace lightcone::analysis::stalls

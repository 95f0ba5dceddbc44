#pragma once

#include "engine/analysis/metrics/metrics_collector.h"

#include <optional>

namespace lightcone::analysis::metrics {

/// A percentile of all requests' latencies, in nanoseconds. One that is refused or given up takes
/// forever, and one that hangs has waited until the end.
std::optional<double> waitAtPercentile(const RunTotals&, int percent);

} // namespace lightcone::analysis::metrics

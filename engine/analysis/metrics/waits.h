#pragma once

#include "engine/analysis/metrics/metrics_collector.h"

#include <optional>

namespace lightcone::analysis::metrics {

/// Returns a percentile of all requests' latencies, in nanoseconds. A request that was refused or
/// timed out counts as infinitely slow, and a hanging request counts with its wait until the end.
std::optional<double> waitAtPercentile(const RunTotals&, int percent);

} // namespace lightcone::analysis::metrics

#pragma once

#include "engine/analysis/metrics/measures.h"

namespace lightcone::analysis::metrics {

struct ComparedRow
{
    Measurement left; ///< also defines what is measured
    std::optional<double> right{};
};

/// Returns the metrics of both runs side by side, including message types that only one run has.
/// The rows that subdivide Measure::Done are omitted if neither run has failures or stale reads.
std::vector<ComparedRow> compareTotals(const RunTotals& left, const RunTotals& right);

} // namespace lightcone::analysis::metrics

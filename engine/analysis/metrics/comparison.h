#pragma once

#include "engine/analysis/metrics/measures.h"

namespace lightcone::analysis::metrics {

struct ComparedRow
{
    Measurement left; ///< also defines what is measured
    std::optional<double> right{};
};

/// The measures of both runs side by side, including message types that only one run has.
/// The parts of Done are left out if neither run has failures or stale reads.
std::vector<ComparedRow> compareTotals(const RunTotals& left, const RunTotals& right);

} // namespace lightcone::analysis::metrics

#pragma once

#include <optional>
#include <vector>

namespace lightcone::panels::charts {

/// The line of a fault in a chart, and the width of its label.
struct FaultLabel
{
    double x = 0;
    double width = 0;
    int weight = 0; ///< see analysis::metrics::ChartMarker
};

/// Returns the left edge of each label, or nullopt for a label that does not fit. The labels must
/// be ordered from left to right. A label is placed beside its own line. It never crosses the line
/// of a fault that is at least as severe, so that readers do not attribute that fault's effects to
/// the labelled one.
std::vector<std::optional<double>> placeLabels(const std::vector<FaultLabel>&, double left,
                                               double right);

} // namespace lightcone::panels::charts

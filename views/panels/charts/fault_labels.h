#pragma once

#include <optional>
#include <vector>

namespace lightcone::panels::charts {

/// The line of a fault in a chart, and the width of its label.
struct FaultLabel
{
    double x = 0;
    double width = 0;
    int weight = 0; ///< see analysis::metrics::Mark
};

/// The left edge of each label; nothing where there is no room. The marks are ordered from left to
/// right. A label stands beside its own line and never crosses that of a fault which is as grave,
/// so that nobody takes it for the cause of what that fault did.
std::vector<std::optional<double>> placeLabels(const std::vector<FaultLabel>&, double left,
                                               double right);

} // namespace lightcone::panels::charts

#pragma once

#include "engine/analysis/metrics/comparison.h"

#include <QCoreApplication>
#include <QString>

#include <string>

namespace lightcone::panels::charts {

/// Formats a run's metrics, and the differences between two runs.
class MetricFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::panels::charts::MetricFormatter)

public:
    /// Returns the metric's name. `protocol` selects the translations of field names.
    static QString name(const analysis::metrics::Measurement& measurement,
                        const std::string& protocol = {});
    static QString value(analysis::metrics::Unit unit, const std::optional<double>& value);

    /// Returns how the right run differs from the left: "+12", "÷ 21". Empty if a value is missing.
    static QString difference(const analysis::metrics::ComparedRow& row);

    /// Returns 1 if the right run is better, -1 if it is worse, and otherwise 0.
    static int improvementSign(const analysis::metrics::ComparedRow& row);
};

} // namespace lightcone::panels::charts

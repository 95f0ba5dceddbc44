#pragma once

#include "engine/analysis/metrics/comparison.h"

#include <QCoreApplication>
#include <QString>

#include <string>

namespace lightcone::panels::charts {

/// Texts for a run's numbers and for differences between two runs.
class MetricFormatter
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::panels::charts::MetricFormatter)

public:
    /// The protocol names its fields.
    static QString name(const analysis::metrics::Measurement& measurement,
                        const std::string& protocol = {});
    static QString value(analysis::metrics::Unit unit, const std::optional<double>& value);

    /// The difference of the right run: "+12", "÷ 21"; empty if a number is missing.
    static QString difference(const analysis::metrics::ComparedRow& row);

    /// Whether the right run is better (1), worse (-1) or neither (0).
    static int improvementSign(const analysis::metrics::ComparedRow& row);
};

} // namespace lightcone::panels::charts

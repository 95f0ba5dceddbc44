#include "views/panels/charts/metric_formatter.h"

#include "engine/analysis/requests/failure_label.h"
#include "views/common/run/protocol_translations.h"
#include "views/panels/charts/chart_topic.h"

#include <cmath>

namespace lightcone::panels::charts {

using analysis::metrics::Measure;
using analysis::metrics::Unit;

QString MetricFormatter::name(const analysis::metrics::Measurement& measurement,
                              const std::string& protocol)
{
    const auto label = analysis::metrics::definitionOf(measurement.measure).label;
    const auto of = measurement.measure == Measure::MessagesOfKind
        ? QString::fromStdString(measurement.qualifier)
        : measurement.measure == Measure::Failed
        ? common::run::ProtocolTranslations::text(
              protocol, analysis::requests::failureLabel(measurement.qualifier))
        : common::run::ProtocolTranslations::fieldLabel(protocol, measurement.qualifier);
    return QString::fromStdString(analysis::metrics::labelOf(
        common::run::ProtocolTranslations::text(protocol, std::string(label)).toStdString(),
        of.toStdString()));
}

QString MetricFormatter::value(Unit unit, const std::optional<double>& value)
{
    if (!value) {
        return QStringLiteral("–");
    }
    switch (unit) {
    case Unit::Time:
        return ChartFormatter::value(ValueUnit::Time, *value);
    case Unit::Bytes:
        return *value < 1e4 ? tr("%1 B").arg(ChartFormatter::value(ValueUnit::Count, *value))
            : *value < 1e7 ? tr("%1 kB").arg(ChartFormatter::value(ValueUnit::Count, *value / 1e3))
                           : tr("%1 MB").arg(ChartFormatter::value(ValueUnit::Count, *value / 1e6));
    case Unit::PerSecond:
        return ChartFormatter::value(ValueUnit::PerSecond, *value);
    case Unit::Share:
        return QStringLiteral("%1 %").arg(100 * *value, 0, 'f', 1);
    default:
        return ChartFormatter::value(ValueUnit::Count, *value);
    }
}

QString MetricFormatter::difference(const analysis::metrics::ComparedRow& row)
{
    if (!row.left.value || !row.right) {
        return {};
    }
    const auto a = *row.left.value;
    const auto b = *row.right;
    constexpr double much = 2;
    if (a > 0 && b > 0 && row.left.unit != Unit::Count && (b / a >= much || a / b >= much)) {
        return b > a ? QStringLiteral("× %1").arg(b / a, 0, 'g', 3)
                     : QStringLiteral("÷ %1").arg(a / b, 0, 'g', 3);
    }
    return a == b ? QStringLiteral("=")
                  : (b > a ? QStringLiteral("+") : QStringLiteral("−"))
            + value(row.left.unit, std::abs(b - a));
}

int MetricFormatter::improvementSign(const analysis::metrics::ComparedRow& row)
{
    if (!row.left.value || !row.right || *row.left.value == *row.right
        || row.left.better == analysis::metrics::BetterDirection::Neither) {
        return 0;
    }
    const bool more = *row.right > *row.left.value;
    return more == (row.left.better == analysis::metrics::BetterDirection::More) ? 1 : -1;
}

} // namespace lightcone::panels::charts

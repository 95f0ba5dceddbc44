#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/charts/measurer.h"

#include <QWidget>

namespace lightcone::panels::charts {

/// Each node's share of messages and requests, as one bar per run.
class NodeShareBars final : public QWidget
{
    Q_OBJECT

public:
    explicit NodeShareBars(const common::theme::Theme& theme, QWidget* parent = nullptr);

    /// Shows the measurements of one run, or of two compared runs. `right` may be nullptr.
    void setMeasurements(const MeasurementsPtr& left, const MeasurementsPtr& right);

    /// The texts beside the bars: "n1  20 % → 24 %".
    [[nodiscard]] QStringList texts() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {180, 60}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct ShareRow
    {
        QString name;
        std::optional<double> left; ///< from 0 to 1
        std::optional<double> right;
    };
    void readShares(const MeasurementsPtr& survey, std::optional<double> ShareRow::* side);
    [[nodiscard]] QString textOf(const ShareRow& row) const;

    const common::theme::Theme& m_theme;
    std::vector<ShareRow> m_rows;
    bool m_hasTwoRuns = false;
};

} // namespace lightcone::panels::charts

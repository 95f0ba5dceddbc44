#pragma once

#include "views/common/theme/theme.h"
#include "views/panels/charts/plot_model.h"
#include "views/panels/charts/plot_view.h"
#include "views/panels/charts/share_bars.h"

#include <QFrame>
#include <QLabel>
#include <QToolButton>

namespace lightcone::panels::charts {

/// One chart with its title, legend and commands.
class Panel final : public QFrame
{
    Q_OBJECT

public:
    Panel(const common::theme::Theme& theme, Topic topic, QWidget* parent = nullptr);

    [[nodiscard]] const Topic& topic() const { return m_topic; }

    /// `right` may be nullptr.
    void show(const MeasurementsPtr& left, const MeasurementsPtr& right = {});
    void setLog(bool log);
    void setMoment(Instant moment);
    void setBand(std::optional<analysis::metrics::TimeWindow> band);

    /// Writes the chart. The file's extension decides: png, svg, pdf or csv.
    Result<void> write(const QString& path);

    /// Hides the menu button in pictures.
    void setMenuShown(bool shown);

    [[nodiscard]] const PlotModel& model() const { return *m_model; }

    /// nullptr for shares
    [[nodiscard]] PlotView* plot() const { return m_plot; }

    /// nullptr except for shares
    [[nodiscard]] ShareBars* bars() const { return m_bars; }

signals:
    void brushed(Instant first, Instant last);
    void picked(Instant moment);
    /// The user has clicked a percentile in the legend of the latency.
    void percentileChosen(double percentile);
    void closed();

    /// The result of a command, in one sentence.
    void statusReported(const QString& sentence);

    void exportRequested();

protected:
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void dress();
    void refreshLabels();

    void fillMenu(QMenu& menu);

    const common::theme::Theme& m_theme;
    Topic m_topic;
    PlotModel* m_model;
    PlotView* m_plot = nullptr;
    ShareBars* m_bars = nullptr;
    QLabel* m_title;
    QLabel* m_unit;
    QLabel* m_legend;
    QToolButton* m_more = nullptr;
    MeasurementsPtr m_left;
    MeasurementsPtr m_right;
};

} // namespace lightcone::panels::charts

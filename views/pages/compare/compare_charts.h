#pragma once

#include "views/common/run/run_view.h"
#include "views/pages/compare/compare_card.h"
#include "views/pages/compare/compared_runs.h"
#include "views/pages/compare/differences_model.h"
#include "views/panels/charts/chart_frame.h"
#include "views/panels/charts/measurer.h"

#include <QTableView>
#include <QToolButton>

#include <array>
#include <memory>
#include <optional>
#include <vector>

namespace lightcone::pages::compare {

/// Shows the charts of both runs on one axis, and a table of the metrics and states that differ.
/// The runs are measured on other threads, and not before the card is first shown.
class CompareCharts final : public CompareCard
{
    Q_OBJECT

public:
    /// `runs` provide the node states at the shown moment.
    CompareCharts(const common::theme::Theme& theme, std::shared_ptr<const ComparedRuns> compared,
                  const std::array<common::run::RunView*, 2>& runs, QWidget* parent);

    void setMoment(Instant moment);
    void toggleLogScale() { m_log->toggle(); }

    [[nodiscard]] const DifferencesModel& differences() const { return *m_model; }
    [[nodiscard]] const std::vector<panels::charts::ChartFrame*>& panels() const
    {
        return m_panels;
    }

    /// Whether both runs have been measured completely. Also true if the card has never been shown.
    [[nodiscard]] bool isUpToDate() const;

signals:
    void momentPicked(lightcone::Instant moment);

    /// Reports the result of a chart's command.
    void statusReported(const QString& sentence);
    void exportRequested(lightcone::panels::charts::ChartFrame* chart);

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    using StateMetrics = std::array<analysis::metrics::StateMetrics, 2>;

    [[nodiscard]] std::vector<panels::charts::ChartTopic> topics() const;
    void addPanel(const panels::charts::ChartTopic& topic);
    void addTable();
    void layOutPanels();
    void startMeasuring();
    bool measureStates(const ComparedRuns& compared);
    void receiveMeasurements(std::size_t side, const panels::charts::MeasurementsPtr& survey);
    void showDifferences();
    void addNodes(std::vector<DifferencesModel::DifferenceRow>& rows) const;

    std::shared_ptr<const ComparedRuns> m_compared;
    std::array<common::run::RunView*, 2> m_runs;
    DifferencesModel* m_model;
    QWidget* m_grid;
    QTableView* m_table;
    QToolButton* m_log;
    std::vector<panels::charts::ChartFrame*> m_panels;
    std::array<panels::charts::MeasurementsPtr, 2> m_measurements;
    std::optional<StateMetrics> m_stateMetrics;
    std::array<std::unique_ptr<panels::charts::Measurer>, 2> m_measurers;
    common::run::Worker<std::shared_ptr<const ComparedRuns>> m_stateWorker;
};

} // namespace lightcone::pages::compare

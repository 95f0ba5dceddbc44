#pragma once

#include "views/pages/experiment/experiment_runner.h"

class QProgressBar;
class QPushButton;
class QTabBar;
class QTreeWidget;

namespace lightcone::pages::experiment {

class DesignForm;
class RunOverview;
class ResultsChart;

/// An experiment: its design and result in a column, its chart, and one of its runs. It begins to
/// run at once, and again after each change. Closing deletes it.
class ExperimentPage final : public QWidget
{
    Q_OBJECT

public:
    /// Requires a design whose cluster can start. `known` may be nullptr; if it has ended or was
    /// stopped, it is only shown.
    ExperimentPage(ExperimentContext context, const search::experiment::ExperimentDesign& design,
                   const ResultsPtr& known);
    ~ExperimentPage() override;

    /// nullptr while there are no runs.
    [[nodiscard]] const ResultsPtr& results() const { return m_results; }
    [[nodiscard]] bool isUpToDate() const;

    /// The extension says the format.
    Result<void> write(const QString& path) const;

signals:
    void resultsChanged(const lightcone::pages::experiment::ResultsPtr& study);
    /// plays: it has no end, and people go on with it.
    void runRequested(const QString& scenario, const QString& name, bool plays);
    void saveRequested(bool ofResult);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QWidget* makeColumn();
    QLayout* makeButtons();
    QWidget* makeResults();
    QWidget* makeRunCard();
    void start(search::experiment::Samples known = {});
    void showTitle();
    void stopOrAddRuns();
    void refresh();
    void showSummary();
    void showTable(const search::experiment::SummaryText& reported);
    void selectRun(std::optional<std::size_t> run);
    void openSelected();
    [[nodiscard]] std::optional<std::size_t> selectedRun() const;
    [[nodiscard]] std::optional<std::size_t> bestRun() const;
    [[nodiscard]] search::experiment::ChartKind chartKind() const;

    ExperimentContext m_context;
    ExperimentRunner m_runner;
    ResultsPtr m_results;
    bool m_isRunning = false;
    QString m_problem;
    std::optional<std::size_t> m_picked; ///< a run

    DesignForm* m_form;
    ResultsChart* m_chart;
    RunOverview* m_runOverview;
    QLabel* m_cluster = plainLabel("muted");
    QLabel* m_title = plainLabel("lessonTitle");
    QLabel* m_summary = plainLabel("muted");
    QLabel* m_alarm = plainLabel("bad");
    QLabel* m_result = plainLabel("episodeTitle");
    QLabel* m_remarks = plainLabel("");
    QLabel* m_checks = plainLabel("good");
    QLabel* m_method = plainLabel("small");
    QLabel* m_key = plainLabel("small");
    QLabel* m_runTitle = plainLabel("title");
    QProgressBar* m_progress = nullptr;
    QTabBar* m_tabs = nullptr;
    QTreeWidget* m_table = nullptr;
    QPushButton* m_more = nullptr;
    QPushButton* m_save = nullptr;
    QPushButton* m_export = nullptr;
    QPushButton* m_adopt = nullptr;
    QPushButton* m_open = nullptr;
};

} // namespace lightcone::pages::experiment

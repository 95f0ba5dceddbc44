#pragma once

#include "views/pages/experiment/experiment_runner.h"

class QProgressBar;
class QPushButton;
class QTabBar;
class QToolButton;
class QTreeWidget;

namespace lightcone::pages::experiment {

class DesignForm;
class RunOverview;
class ResultsChart;

/// Shows an experiment: a column with its design and result, its chart, and one of its runs. The
/// experiment starts at once, and restarts after each change. The page is deleted when it is
/// closed.
class ExperimentPage final : public QWidget
{
    Q_OBJECT

public:
    /// Requires a design whose cluster can start. `known` has earlier results, and may be nullptr.
    /// If those results are complete or were stopped, the page only shows them.
    ExperimentPage(ExperimentContext context, const search::experiment::ExperimentDesign& design,
                   const ResultsPtr& known);
    ~ExperimentPage() override;

    /// Returns the results so far, or nullptr while there are no runs.
    [[nodiscard]] const ResultsPtr& results() const { return m_results; }
    [[nodiscard]] bool isUpToDate() const;

    /// Writes the results in the format that the path's extension names.
    Result<void> write(const QString& path) const;

signals:
    void resultsChanged(const lightcone::pages::experiment::ResultsPtr& study);
    /// The user wants to open a run. `plays` is true if the scenario has no end, so that the user
    /// can continue the run.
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
    bool m_showsDetails = false;
    QString m_problem;
    std::optional<std::size_t> m_picked; ///< the index of the run that the user has picked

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
    QToolButton* m_details = nullptr;
    QTreeWidget* m_table = nullptr;
    QPushButton* m_more = nullptr;
    QPushButton* m_save = nullptr;
    QPushButton* m_export = nullptr;
    QPushButton* m_adopt = nullptr;
    QPushButton* m_open = nullptr;
};

} // namespace lightcone::pages::experiment

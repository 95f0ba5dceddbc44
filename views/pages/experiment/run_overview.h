#pragma once

#include "engine/explain/incidents/incident.h"
#include "engine/render/timeline/overview.h"
#include "views/common/run/worker.h"
#include "views/pages/experiment/experiment_context.h"

namespace lightcone::pages::experiment {

/// The overview of an experiment's selected run. Only this run is recorded and explained.
class RunOverview final : public QWidget
{
    Q_OBJECT

public:
    explicit RunOverview(const ExperimentContext& context);

    /// Simulates the scenario and shows its run. An empty text clears the overview.
    void setScenario(const std::string& text);
    [[nodiscard]] bool isUpToDate() const { return m_scenario.empty() || m_index; }

signals:
    void summaryReady(const QString& story);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    bool simulate(const std::string& text);
    void reportSummary(const explain::episodes::EpisodeLog&, const explain::incidents::RunOutline&);

    const ExperimentContext& m_context;
    common::theme::FontMeasure m_measure;
    std::string m_scenario;
    trace::TracePtr m_trace;
    std::shared_ptr<const render::OverviewIndex> m_index;
    render::OverviewOptions m_options;
    common::run::Worker<std::string> m_worker;
};

} // namespace lightcone::pages::experiment

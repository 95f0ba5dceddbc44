#pragma once

#include "views/common/run/worker.h"
#include "views/pages/experiment/experiment_context.h"

class QGridLayout;
class QProgressBar;
class QScrollArea;

namespace lightcone::pages::experiment {

/// An incident, and the mitigations that were found for it. The object outlives its MitigationPage.
struct MitigationSearch
{
    session::Branch branch{};
    explain::incidents::Incident incident{};
    std::optional<search::experiment::MitigationResults> found{};
};

/// The page "What would have helped?". It starts the search at once, unless the search is already
/// done. The page is deleted when it is closed.
class MitigationPage final : public QWidget
{
    Q_OBJECT

public:
    MitigationPage(ExperimentContext context, std::shared_ptr<MitigationSearch> study);

    [[nodiscard]] const MitigationSearch& mitigationSearch() const { return *m_search; }
    [[nodiscard]] bool isUpToDate() const;

signals:
    void runRequested(const QString& scenario, const QString& name);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    bool runSearch(const MitigationSearch& study);
    void showMitigations(const Result<search::experiment::MitigationResults>& found);
    void addRow(QGridLayout& grid, const search::experiment::MitigationsText::Row& text,
                const search::experiment::Mitigation* mitigation);

    ExperimentContext m_context;
    std::shared_ptr<MitigationSearch> m_search;
    QLabel* m_answer = plainLabel("incidentTitle");
    QProgressBar* m_progress;
    QScrollArea* m_scroll;
    /// Last, because its thread uses the other members.
    common::run::Worker<MitigationSearch> m_worker;
};

} // namespace lightcone::pages::experiment

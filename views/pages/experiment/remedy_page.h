#pragma once

#include "views/common/run/worker.h"
#include "views/pages/experiment/context.h"

class QGridLayout;
class QProgressBar;
class QScrollArea;

namespace lightcone::pages::experiment {

/// An incident, and what has been found to help. It outlives its page.
struct RemedyStudy
{
    session::Branch branch{};
    explain::incidents::Incident incident{};
    std::optional<search::experiment::Remedies> found{};
};

/// "What would have helped?" It searches at once, unless the study is done. Closing deletes it.
class RemedyPage final : public QWidget
{
    Q_OBJECT

public:
    RemedyPage(Context context, std::shared_ptr<RemedyStudy> study);

    [[nodiscard]] const RemedyStudy& study() const { return *m_study; }
    [[nodiscard]] bool settled() const;

signals:
    void runWanted(const QString& scenario, const QString& name);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    bool search(const RemedyStudy& study);
    void present(const Result<search::experiment::Remedies>& found);
    void addRow(QGridLayout& grid, const search::experiment::RemediesText::Row& text,
                const search::experiment::Remedy* remedy);

    Context m_context;
    std::shared_ptr<RemedyStudy> m_study;
    QLabel* m_answer = plainLabel("incidentTitle");
    QProgressBar* m_progress;
    QScrollArea* m_scroll;
    common::run::Worker<RemedyStudy> m_worker; ///< last, because its thread uses the rest
};

} // namespace lightcone::pages::experiment

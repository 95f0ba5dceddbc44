#pragma once

#include "engine/search/find/module.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QThread>
#include <QTimer>

#include <atomic>
#include <memory>
#include <vector>

namespace lightcone::dialogs::general {

/// Searches for a run in which an invariant is violated or a condition holds. The search starts
/// from the open run, with the user's actions up to the time when the dialog opens.
class FindRunDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `now` is the moment at the cursor.
    FindRunDialog(const common::theme::Theme& theme, common::run::RunView& run, Instant now,
                  QWidget* parent);
    ~FindRunDialog() override;

signals:
    /// The user wants to watch the shrunk run.
    void runRequested(const QString& scenario);

private:
    QLayout* makeBudget();
    QLayout* makeRecovery();
    QComboBox* makeAnomaly();
    QLayout* makeStrategy();
    [[nodiscard]] QString coverageText() const;
    [[nodiscard]] QStringList remarks() const;
    void startOrStop();
    void finish();

    trace::TracePtr m_trace;
    Result<std::string> m_scenario;
    Instant m_now;
    QLineEdit* m_question;
    QCheckBox* m_fromNow;
    QCheckBox* m_leavesFaults = nullptr;
    QCheckBox* m_recovers = nullptr;
    QComboBox* m_anomaly = nullptr; ///< in the order of search::find::Anomaly
    QSpinBox* m_within = nullptr;
    QComboBox* m_strategy = nullptr; ///< in the order of search::find::Strategy
    std::vector<QSpinBox*> m_amounts; ///< in the order of search::find::budgetCards()
    QSpinBox* m_seconds = nullptr;
    QProgressBar* m_bar;
    QLabel* m_outcome;
    QPushButton* m_start = nullptr;
    QPushButton* m_watch = nullptr;
    QTimer m_tick;
    Result<search::find::Findings> m_findings; ///< owned by m_thread while that thread exists
    std::atomic<bool> m_cancelled = false;
    std::atomic<double> m_share = 0;
    std::unique_ptr<QThread> m_thread;
};

} // namespace lightcone::dialogs::general

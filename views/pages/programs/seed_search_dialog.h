#pragma once

#include "engine/real/programs/module.h"

#include <QCheckBox>
#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>

#include <atomic>
#include <optional>
#include <thread>

namespace lightcone::pages::programs {

/// Runs the user's programs with many seeds, or shrinks a failed run.
class SeedSearchDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `scenario` is the open run's scenario. If `failed` is set, the dialog starts to shrink that
    /// run at once.
    SeedSearchDialog(scenario::parser::Scenario scenario, trace::TracePtr failed, QWidget* parent);
    ~SeedSearchDialog() override;

    void startSearch();
    void reject() override;

    [[nodiscard]] bool isWorking() const { return m_thread.joinable(); }
    [[nodiscard]] const std::optional<real::programs::ShrinkResult>& shrunkRun() const
    {
        return m_found;
    }

    /// "Shrunk from … to …. It failed in 8 of 8 runs."
    static QString summaryOf(const real::programs::ShrinkResult& shrunk, bool wasRepeated = false);

private:
    QWidget* makeChoices();
    void finishSearch(const Result<real::programs::SeedSearchResult>& result);
    void showButtons();

    scenario::parser::Scenario m_scenario;
    trace::TracePtr m_failed;
    QSpinBox* m_seeds;
    QCheckBox* m_partitions;
    QWidget* m_choices = nullptr;
    QLabel* m_status;
    QProgressBar* m_bar;
    QPlainTextEdit* m_text;
    QPushButton* m_begin = nullptr;
    QPushButton* m_stop = nullptr;
    QPushButton* m_open = nullptr;
    std::optional<real::programs::ShrinkResult> m_found;
    std::atomic<bool> m_cancelled = false;
    std::thread m_thread;
};

} // namespace lightcone::pages::programs

#pragma once

#include "views/common/run/worker.h"
#include "views/pages/experiment/experiment_context.h"

#include <atomic>

namespace lightcone::pages::experiment {

/// Executes the runs of one experiment at a time on other threads, and reports intermediate
/// results.
class ExperimentRunner final : public QObject
{
    Q_OBJECT

public:
    explicit ExperimentRunner(const search::experiment::Module& engine);

    /// Starts an experiment; earlier experiments report nothing more. `known` has the runs that are
    /// already done.
    void start(Result<search::experiment::ExperimentDesign> design,
               search::experiment::Samples known = {});

    /// Stops the experiment. The completed runs are evaluated, and reported once more.
    void stop() { m_stopped = m_newest; }

signals:
    void resultsUpdated(const lightcone::pages::experiment::ResultsPtr& study);
    void failed(const QString& why);

private:
    struct ExperimentJob
    {
        std::uint64_t number;
        Result<search::experiment::ExperimentDesign> design;
        search::experiment::ExperimentResults results;
    };

    Result<void> advance(ExperimentJob& order);
    bool runJob(ExperimentJob& order);

    const search::experiment::Module& m_engine;
    std::uint64_t m_newest = 0;
    std::atomic<std::uint64_t> m_stopped = 0;
    common::run::Worker<ExperimentJob> m_worker;
};

} // namespace lightcone::pages::experiment

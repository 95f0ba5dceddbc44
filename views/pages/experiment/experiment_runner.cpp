#include "views/pages/experiment/experiment_runner.h"

#include "views/pages/experiment/memory_watch.h"

#include <QDeadlineTimer>

namespace lightcone::pages::experiment {

ExperimentRunner::ExperimentRunner(const search::experiment::Module& engine)
    : m_engine(engine)
    , m_worker([this](ExperimentJob& order) { return runJob(order); })
{
}

void ExperimentRunner::start(Result<search::experiment::ExperimentDesign> design,
                             search::experiment::Samples known)
{
    m_worker.submit({++m_newest, std::move(design), {{}, std::move(known)}});
}

Result<void> ExperimentRunner::advance(ExperimentJob& order)
{
    auto& study = order.results;
    if (study.experiment.cases.empty()) {
        auto prepared = order.design ? m_engine.prepare(*order.design) : order.design.error();
        if (!prepared) {
            return prepared.error();
        }
        study.experiment = std::move(*prepared);
    }
    // Each progress report gets more expensive as runs accumulate, so the time slice grows too.
    const QDeadlineTimer slice(
        static_cast<qint64>(study.outcome.done == 0 ? 100 : 300 + study.outcome.done / 100));
    const auto isStopped = [&] { return m_stopped == order.number; };
    MemoryWatch memory;
    auto done = m_engine.runMissing(
        study.experiment, study.samples, {.shouldPause = [&] { return slice.hasExpired(); }},
        {.cancelled = [&] {
            return isStopped() || m_worker.isSuperseded() || memory.checkExhausted();
        }});
    if (memory.isExhausted()) {
        return fail(MemoryWatch::errorText);
    }
    study.outcome = m_engine.outcomeOf(study.experiment, study.samples,
                                       search::experiment::CompareCases::NotYet);
    if (isStopped() || study.outcome.done == study.outcome.requested) {
        study.outcome = m_engine.outcomeOf(study.experiment, study.samples,
                                           search::experiment::CompareCases::Now);
    }
    return done;
}

bool ExperimentRunner::runJob(ExperimentJob& order)
{
    const auto done = advance(order);
    const auto study = std::make_shared<const search::experiment::ExperimentResults>(order.results);
    QMetaObject::invokeMethod(this, [this, done, study, number = order.number] {
        if (number == m_newest && done) {
            emit resultsUpdated(study);
        } else if (number == m_newest) {
            emit failed(q(done.error().message));
        }
    });
    return done && !study->outcome.hasVerdict;
}

} // namespace lightcone::pages::experiment

#include "views/common/run/causes/perspective_model.h"

#include "engine/render/drawing/staging.h"

#include <utility>

namespace lightcone::common::run {

PerspectiveModel::PerspectiveModel(RunView& run)
    : m_run(run)
{
    connect(&run, &RunView::opened, this, [this] { setObserver({}); });
    connect(&run, &RunView::stateChanged, this, &PerspectiveModel::followState);
    connect(&run, &RunView::stagingChanged, this, [this] {
        followState();
        emit changed();
    });
}

bool PerspectiveModel::isAvailable() const
{
    return m_run.states() && render::supportsPerspectives(m_run.trace()->about());
}

NodeId PerspectiveModel::observer() const
{
    const auto& staging = m_run.staging();
    if (!isAvailable() || (!m_chosen && (!staging || staging->seenBy.empty()))) {
        return {};
    }
    return m_chosen ? m_chosen
                    : m_run.trace()->about().names().find(staging->seenBy).value_or(NodeId());
}

void PerspectiveModel::setObserver(NodeId observer)
{
    if (std::exchange(m_chosen, observer) != observer) {
        followState();
        emit changed();
    }
    if (observer) {
        emit requested();
    }
}

std::shared_ptr<const render::Perspective> PerspectiveModel::current() const
{
    const auto& seen = *m_current;
    return seen && seen->observer == observer() && seen->state.event.value <= m_run.eventCount()
        ? seen
        : nullptr;
}

session::StatePtr PerspectiveModel::shownState() const
{
    const auto seen = current();
    return seen && m_run.state() ? session::StatePtr(seen, &seen->state) : m_run.state();
}

bool PerspectiveModel::isUpToDate() const
{
    const auto seen = current();
    return !observer() || !m_run.state() || (seen && seen->state.event == m_run.state()->event);
}

void PerspectiveModel::followState()
{
    if (!observer()) {
        m_current->reset();
        m_worker.reset();
        m_index.reset(); // the index keeps its trace in memory
        return;
    }
    if (!m_worker) {
        m_worker = std::make_unique<Worker<Job>>([this](Job& job) {
            work(job);
            return false;
        });
    }
    if (m_run.state()) {
        m_worker->submit({m_run.trace(), m_run.states(), observer(), m_run.state()});
    }
}

void PerspectiveModel::work(const Job& job)
{
    if (!m_index || &m_index->trace() != job.trace.get()) {
        m_index = std::make_unique<render::TimelineIndex>(job.trace);
    }
    m_index->grow(job.actual->event);
    const auto seen = std::make_shared<const render::Perspective>(
        perspectiveOf(*m_index, *job.states, job.observer, *job.actual));
    QMetaObject::invokeMethod(this, [this, trace = job.trace, seen] {
        if (seen->observer == observer() && m_current.setIfCurrent(trace, seen)) {
            emit changed();
        }
    });
}

} // namespace lightcone::common::run

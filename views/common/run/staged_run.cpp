#include "views/common/run/staged_run.h"

#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/run_view.h"

#include <utility>

namespace lightcone::common::run {

StagedRun::StagedRun(RunView& run)
    : m_run(run)
{
}

void StagedRun::setTranslate(scenario::parser::StageDirector::Translate translate)
{
    m_translate = std::move(translate);
    m_trace.reset();
    notifyViews();
}

void StagedRun::setNarrating(bool telling, bool finished)
{
    m_narrating = telling;
    // The scenario lines after a lesson's last text may change only the gauges. update() misses
    // such a change, because the gauges are not part of the staging.
    const bool hasFinishedChanged = std::exchange(m_finished, finished) != finished;
    if (update() || (hasFinishedChanged && m_run.staging())) {
        emit m_run.stagingChanged();
    }
}

void StagedRun::showEverything(bool everything)
{
    m_showsEverything = everything;
    notifyViews();
}

std::vector<render::Gauge> StagedRun::gauges()
{
    const auto state = m_run.perspective().shownState();
    if (!m_run.staging() || !state) {
        return {};
    }
    const auto& cursor = m_run.cursor();
    return m_director->gaugesAt(*state,
                                state->event == cursor.event() ? cursor.instant() : state->now);
}

bool StagedRun::update()
{
    const auto trace = m_narrating ? m_run.trace() : nullptr;
    const bool sameTrace = std::exchange(m_trace, trace) == trace;
    if (!trace) {
        m_director.reset();
    } else if (!sameTrace) {
        m_director.emplace(trace, m_translate);
    }
    const bool hasStage = m_director && !m_director->empty();
    render::StagingPtr staging;
    if (hasStage && !m_showsEverything) {
        m_director->setFinished(m_finished);
        staging = m_director->stagingAt(m_run.cursor().event());
    }
    if (staging == m_run.m_staging && hasStage == m_hasStage) {
        return false;
    }
    if (sameTrace && beforeChange) {
        beforeChange();
    }
    m_hasStage = hasStage;
    m_run.m_staging = std::move(staging);
    return true;
}

void StagedRun::notifyViews()
{
    if (update()) {
        emit m_run.stagingChanged();
    }
}

} // namespace lightcone::common::run

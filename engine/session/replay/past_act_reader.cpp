#include "engine/session/replay/past_act_reader.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/session/replay/act_targets.h"

#include <utility>

namespace lightcone::session {

std::vector<EventId> actEventsIn(const trace::Trace& trace, EventId after, EventId last)
{
    std::vector<EventId> acts;
    trace::forEach(trace, EventId(after.value + 1), last,
                   [&](EventId id, const trace::Event& event) {
                       if (event.kind == trace::Kind::Act) {
                           acts.push_back(id);
                       }
                   });
    return acts;
}

EventId actEventOfStep(const trace::Trace& trace, EventId last)
{
    while (last && trace[last].kind != trace::Kind::Act) {
        --last.value;
    }
    return last;
}

const ScenarioRunner& PastActReader::runBefore(EventId event)
{
    m_run = m_view.replayTo(EventId(event.value - 1), std::move(m_run));
    return *m_run;
}

std::optional<faults::actions::Act> PastActReader::pinnedAct(EventId event)
{
    auto act = faults::actions::parseActEvent((*m_view.trace)[event]);
    if (!act || (!needsMessageName(*act) && !selectsByState(*act, m_view.trace->about()))) {
        return act;
    }
    const auto& run = runBefore(event);
    return withMessageName(
        withNodeNames(std::move(*act), {&run.plan(), &run.cluster(), &run.simulation()}),
        run.simulation());
}

} // namespace lightcone::session

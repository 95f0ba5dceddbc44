#pragma once

#include "engine/session/runner/traced_simulation.h"

#include <memory>
#include <optional>
#include <vector>

namespace lightcone::session {

/// Returns the Act events in (after, last].
std::vector<EventId> actEventsIn(const trace::Trace&, EventId after, EventId last);

/// Returns the Act event of the act whose last event is `last`.
EventId actEventOfStep(const trace::Trace&, EventId last);

/// Finds what the acts of a simulated run hit. The reader repeats the run from the nearest keyframe
/// where necessary, so reading the acts in order is fastest.
class PastActReader
{
public:
    explicit PastActReader(SimulationView view)
        : m_view(std::move(view))
    {
    }

    /// Returns the run just before an event. The result is valid until the next call of the reader.
    const ScenarioRunner& runBefore(EventId);

    /// Returns the act of an Act event, with the names of the nodes and of the message that it hit.
    /// Returns nullopt for any other event. An act that names its targets costs no simulation.
    std::optional<faults::actions::Act> pinnedAct(EventId);

private:
    SimulationView m_view;
    std::unique_ptr<ScenarioRunner> m_run;
};

} // namespace lightcone::session

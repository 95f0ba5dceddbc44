#pragma once

#include "engine/session/runner/traced_simulation.h"
#include "engine/session/sources/source.h"

#include <list>
#include <memory>

namespace lightcone::session {

/// Computes the states of simulated branches, and caches the latest results. Not thread-safe.
class StateFinder
{
public:
    /// Returns nullptr if the IsStale callback returned true, or if the branch has no such event.
    StatePtr find(const SimulationView&, EventId, const IsStale&);

private:
    struct CacheEntry
    {
        trace::TracePtr trace;
        EventId event;
        StatePtr state;
    };

    std::list<CacheEntry> m_cache; ///< most recently used first
    /// The run at the last result, from which the next call may continue.
    std::unique_ptr<ScenarioRunner> m_run;
    trace::TracePtr m_runTrace;
};

} // namespace lightcone::session

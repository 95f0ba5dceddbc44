#pragma once

#include "engine/session/runner/traced_simulation.h"
#include "engine/session/sources/source.h"

#include <list>
#include <memory>

namespace lightcone::session {

/// Finds states of branches and remembers the latest results. For one thread.
class StateFinder
{
public:
    /// nullptr if stale() returned true, or if the branch has no such event.
    StatePtr find(const SimulationView&, EventId, const IsStale&);

private:
    struct CacheEntry
    {
        trace::TracePtr trace;
        EventId event;
        StatePtr state;
    };

    std::list<CacheEntry> m_cache; ///< most recently used first
    std::unique_ptr<ScenarioRunner> m_run; ///< the run at the last result, to continue from
    trace::TracePtr m_runTrace;
};

} // namespace lightcone::session

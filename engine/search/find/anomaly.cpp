#include "engine/search/find/anomaly.h"

#include "engine/analysis/history/trace_history.h"
#include "engine/session/runner/erased_writes.h"
#include "engine/session/runner/linearizability.h"
#include "engine/session/runner/lost_writes.h"

namespace lightcone::search::find {

Result<void> requireCheckable(Anomaly anomaly, const scenario::parser::Plan& plan)
{
    if (anomaly == Anomaly::LostWrite) {
        return scenario::parser::checkWatchesWrites(plan);
    }
    if (anomaly != Anomaly::None && !analysis::history::hasHistory(plan.about)) {
        return fail("the requests of " + plan.about.card.id
                    + " are not about keys and values, so its runs have no history to check");
    }
    return {};
}

analysis::checkers::Verdict checkAnomaly(Anomaly anomaly, const sim::Simulation& world,
                                         const analysis::checkers::InvariantMonitor& monitor,
                                         const trace::TracePtr& trace)
{
    if (anomaly == Anomaly::LostWrite) {
        return session::lostWritesOf(monitor, world).verdict;
    }
    if (anomaly == Anomaly::ErasedWrite) {
        return session::verdictOnErasedWrites(trace, world);
    }
    // Limit the checker, so that one hard history does not take as long as many runs.
    constexpr std::uint64_t maxSteps = 1'000'000;
    return session::linearizabilityOf(trace, world.last(), maxSteps).verdict;
}

} // namespace lightcone::search::find

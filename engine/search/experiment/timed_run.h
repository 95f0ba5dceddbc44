#pragma once

#include "engine/search/experiment/design.h"
#include "engine/session/replay/past_acts.h"
#include "engine/session/replay/run_prefix.h"

namespace lightcone::search::experiment {

/// The acts of a simulation with their times, whether they came from scenario lines or from clicks.
/// Unlike designOfRun(), a TimedRun adds and moves no act, so the original settings and seed
/// reproduce the run.
struct TimedRun
{
    scenario::parser::PlanPtr cluster{}; ///< the plan of the cluster line alone
    std::vector<session::PastAct> acts{};
    std::vector<std::string> leftOut{}; ///< the omitted acts, which target single messages
    Instant end{};
    std::uint64_t endPosition = 0;
    std::uint64_t events = 0; ///< the number of events up to `end`

    /// The nodes among which the keys are partitioned, if a fault hits one of them. The seed does
    /// not change which keys a node owns, so each further seed moves the faults to the next owner.
    std::vector<std::string> keyOwners{};
};

/// Returns an error if the run cannot be repeated.
Result<TimedRun> timedRunOf(const session::RunPrefix&, Instant end, const Progress&);

struct Rerun
{
    trace::TracePtr trace{}; ///< has no marks
    std::string scenario{}; ///< a scenario that produces the same events
    std::size_t brokenChecks = 0;
};

enum class FaultMode : std::uint8_t { Kept, LeftOut };

/// Executes the acts on another cluster, with `seedOffset` added to each seed. A fault hits the
/// node that has the role of the original target, and the repair goes to the same node. Returns an
/// error if an act does not apply, the run has too many events, or the work is cancelled.
Result<Rerun> rerun(const TimedRun&, const scenario::parser::Plan& cluster,
                    std::uint64_t seedOffset, FaultMode, const Progress&);

} // namespace lightcone::search::experiment

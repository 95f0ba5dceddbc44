#pragma once

#include "engine/search/experiment/design.h"
#include "engine/session/replay/run_prefix.h"

#include <map>

namespace lightcone::search::experiment {

/// The acts of a simulation with their times, whether lines or clicks made them. Unlike
/// designOfRun(), it adds and moves nothing: the run's own settings and seed repeat the run.
struct TimedRun
{
    struct Step
    {
        Instant at{};
        std::uint64_t position = 0; ///< how many events of that instant came before it
        faults::actions::Act act{}; ///< a fault has the names of the nodes that it hit
        bool isFault = false; ///< or a repair
        std::map<std::string, std::string> roles{}; ///< by name, where roles change hands
    };

    scenario::parser::PlanPtr cluster{}; ///< of the cluster line alone
    std::vector<Step> steps{};
    std::vector<std::string> leftOut{}; ///< acts on single messages
    Instant end{};
    std::uint64_t endPosition = 0;
    std::uint64_t events = 0; ///< up to the end

    /// The nodes that share out the keys, if a fault hits one. A seed does not change which keys
    /// each of them owns, so each further seed passes the faults on to the next one.
    std::vector<std::string> keyOwners{};
};

/// The error says why the run cannot be repeated.
Result<TimedRun> timedRunOf(const session::RunPrefix&, Instant end, const Progress&);

struct Rerun
{
    trace::TracePtr trace{}; ///< without marks
    std::string scenario{}; ///< that gives the same events
    std::size_t brokenChecks = 0;
};

enum class FaultMode : std::uint8_t { Kept, LeftOut };

/// Does the acts on another cluster, with `seedOffset` added to each seed. A fault hits the node
/// that has the role of its first victim, and the repair follows that node. The error says that an
/// act does not apply, that the run has too many events, or that this was cancelled.
Result<Rerun> rerun(const TimedRun&, const scenario::parser::Plan& cluster,
                    std::uint64_t seedOffset, FaultMode, const Progress&);

} // namespace lightcone::search::experiment

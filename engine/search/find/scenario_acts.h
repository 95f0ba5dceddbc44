#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/simulation.h"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// An executed act and its time since the start of the run.
struct TimedAct
{
    Instant at{};
    std::string text{}; ///< a line of a scenario, without its time
};

/// A fault that selected its nodes by a role or a query, and whose repair names those nodes. With
/// another seed or other faults, the fault can hit other nodes, and its repair must follow.
struct MovingFault
{
    faults::actions::Act hit{}; ///< the fault with the names of the nodes that it hit
    std::vector<std::size_t> repairs{}; ///< indices in ScenarioActs::acts
};

/// The scenario's own acts, with fixed times; see session::LineTimePolicy::GrowingNanoseconds.
struct ScenarioActs
{
    std::vector<TimedAct> acts{};
    Instant end{};
    std::map<std::size_t, MovingFault> movingFaults{}; ///< by their indices in `acts`

    /// Names the first act or `run` line that the scenario did not reach, and the reason.
    std::optional<Error> unreached{};
};

struct RecordActsOptions
{
    std::optional<std::size_t> line{}; ///< the index of a line in Plan::lines to treat as an act
    Instant until = Instant::max(); ///< the run ends here at the latest
    bool findsMovingFaults = false; ///< costs an analysis of the run if it has such faults
};

/// Runs the scenario once and records its acts.
Result<ScenarioActs> recordActs(const scenario::parser::PlanPtr&, const RecordActsOptions& = {});

/// Returns the name by which a scenario refers to a message in flight: "Prepare from tm1 to p1
/// number 1".
std::string nameInScenario(const sim::Packet&, const sim::Simulation&);

} // namespace lightcone::search::find

#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/simulation.h"

#include <cstddef>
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

/// The scenario's own acts, with fixed times. A timed line runs before the events of its instant.
/// So an act that originally followed an event of the same instant is moved a few nanoseconds
/// later.
struct ScenarioActs
{
    std::vector<TimedAct> acts{};
    Instant end{};

    /// Names the first act or `run` line that the scenario did not reach, and the reason.
    std::optional<Error> unreached{};
};

struct RecordActsOptions
{
    std::optional<std::size_t> line{}; ///< the index of a line in Plan::lines to treat as an act
    Instant until = Instant::max(); ///< the run ends here at the latest
};

/// Runs the scenario once and records its acts.
Result<ScenarioActs> recordActs(const scenario::parser::PlanPtr&, const RecordActsOptions& = {});

/// Returns the name by which a scenario refers to a message in flight: "Prepare from tm1 to p1
/// number 1".
std::string nameInScenario(const sim::Packet&, const sim::Simulation&);

} // namespace lightcone::search::find

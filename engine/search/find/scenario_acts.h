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

/// What the scenario itself does, with fixed times. A line with a time runs before the events of
/// that instant. So an act that followed an event of its instant is some nanoseconds later here.
struct ScenarioActs
{
    std::vector<TimedAct> acts{};
    Instant end{};

    /// The first act or `run` line that the scenario did not get to, and why.
    std::optional<Error> unreached{};
};

struct RecordActsOptions
{
    std::optional<std::size_t> line{}; ///< this one of Plan::lines counts as an act
    Instant until = Instant::max(); ///< the run ends here at the latest
};

/// Runs the scenario once and notes its acts.
Result<ScenarioActs> recordActs(const scenario::parser::PlanPtr&, const RecordActsOptions& = {});

/// The name of a message under way in a scenario: "Prepare from tm1 to p1 number 1".
std::string nameInScenario(const sim::Packet&, const sim::Simulation&);

} // namespace lightcone::search::find

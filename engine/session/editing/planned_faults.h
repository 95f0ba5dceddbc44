#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::session {

/// A fault that a scenario's text injects at a known time.
struct PlannedFault
{
    std::size_t line = 0; ///< the line number in the scenario's text, from 1
    faults::actions::Act act{}; ///< as written, so it may name a role or a query
    Instant from{};
    std::optional<Instant> to{}; ///< of the first occurrence; nullopt if no line ends the fault
    std::optional<faults::actions::Repetition> repetition{};
};

/// What a scenario's text says about its run, before the run is simulated.
struct ScenarioSchedule
{
    /// In order of time. A line that depends on an `until` and has no `at` is omitted.
    std::vector<PlannedFault> faults{};
    Instant end{}; ///< the latest time that the text is known to reach
};

ScenarioSchedule scheduleOf(const scenario::parser::Scenario&);

} // namespace lightcone::session

#pragma once

#include "engine/core/error.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/session.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {
struct ReplayableRun;
struct ProgramSettings;
} // namespace lightcone::real::programs

namespace lightcone::real::programs {

/// A run of a person's own program that has been checked, but not started.
struct ProgramPlan
{
    std::string file; ///< the program, as it was found
    std::vector<std::string> arguments;
    std::string folder;
    std::uint32_t nodes = 0;
    std::shared_ptr<const ProgramSettings> settings;
    std::uint32_t repeats = 1; ///< so many runs must pass
};

struct WorkloadCard
{
    std::string name;
    std::string text;
};

std::vector<WorkloadCard> workloadCards();

/// Starts nothing.
Result<ProgramPlan> planPrograms(scenario::parser::Scenario);

/// Starts the programs. Call it only for a plan that the person has seen or typed.
std::unique_ptr<session::Session> startPrograms(const ProgramPlan&);

/// Shows a run of the plan that is over. It starts the programs only to go on from an earlier
/// event.
std::unique_ptr<session::Session> openReplayableRun(const ProgramPlan&, const ReplayableRun&);

} // namespace lightcone::real::programs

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

/// A run of the user's program that has been validated, but not started.
struct ProgramPlan
{
    std::string file; ///< the path at which the program was found
    std::vector<std::string> arguments;
    std::string folder;
    std::uint32_t nodes = 0;
    std::shared_ptr<const ProgramSettings> settings;
    std::uint32_t repeats = 1; ///< the number of runs that must pass
};

struct WorkloadCard
{
    std::string name;
    std::string text;
};

std::vector<WorkloadCard> workloadCards();

/// Validates the scenario, and returns its plan. Starts nothing.
Result<ProgramPlan> planPrograms(scenario::parser::Scenario);

/// Starts the programs. Call it only for a plan that the user has seen or typed.
std::unique_ptr<session::Session> startPrograms(const ProgramPlan&);

/// Opens a finished run of the plan as a session. The programs start only if the user continues
/// from an earlier event.
std::unique_ptr<session::Session> openReplayableRun(const ProgramPlan&, const ReplayableRun&);

} // namespace lightcone::real::programs

#pragma once

#include "app/cli/arguments.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/real/logs/import.h"
#include "engine/session/runner/recording.h"

#include <span>
#include <string>
#include <vector>

/// Other people's files as the FILE of any verb.
namespace lightcone::cli {

/// --mapping, --format and --run.
void addLogOptions(Options&);

/// Whether one of them is given.
bool hasLogOptions(const Options&);

real::logs::ImportOptions importOptionsOf(const Options&);

/// A run of the inputs, with its number among them.
struct NumberedRun
{
    real::logs::ImportedRun run;
    std::size_t number = 1;
    std::size_t total = 1;
};

/// All runs, or those that --run names. Says on stderr if the format had to be guessed.
std::vector<NumberedRun> runsOfLogs(std::span<const real::logs::InputFile>, const Options&);

/// The first of these. Says on stderr if there are others, or lines that were not understood.
real::logs::ImportedRun chosenRun(std::span<const real::logs::InputFile>, const Options&);

} // namespace lightcone::cli

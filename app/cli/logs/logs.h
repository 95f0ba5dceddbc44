#pragma once

#include "app/cli/arguments.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/real/logs/import.h"
#include "engine/session/runner/recording.h"

#include <span>
#include <string>
#include <vector>

/// Lets any subcommand take other programs' logs as its FILE.
namespace lightcone::cli {

/// Adds --mapping, --format and --run.
void addLogOptions(Options&);

/// Returns true if any of the options of addLogOptions() is given.
bool hasLogOptions(const Options&);

real::logs::ImportOptions importOptionsOf(const Options&);

/// One of the runs in the input files, with its number among those runs.
struct NumberedRun
{
    real::logs::ImportedRun run;
    std::size_t number = 1;
    std::size_t total = 1;
};

/// Imports all runs, or those that --run names. Warns on stderr if the format had to be guessed.
std::vector<NumberedRun> runsOfLogs(std::span<const real::logs::InputFile>, const Options&);

/// Returns the first of runsOfLogs(). Warns on stderr if there are other runs, or lines that were
/// not understood.
real::logs::ImportedRun chosenRun(std::span<const real::logs::InputFile>, const Options&);

} // namespace lightcone::cli

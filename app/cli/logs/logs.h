#pragma once

#include "app/cli/arguments.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/import/import.h"
#include "engine/session/runner/recording.h"

#include <span>
#include <string>
#include <vector>

/// Other people's files as the FILE of any verb.
namespace lightcone::cli {

/// --mapping, --format and --run.
void addLogOptions(Options&);

/// Whether one of them is given.
bool asksForLogs(const Options&);

importing::Options importOptionsOf(const Options&);

/// A run of the inputs, with its number among them.
struct NumberedRun
{
    importing::Run run;
    std::size_t number = 1;
    std::size_t of = 1;
};

/// All runs, or those that --run names. Says on stderr if the format had to be guessed.
std::vector<NumberedRun> runsOfLogs(std::span<const importing::Input>, const Options&);

/// The first of these. Says on stderr if there are others, or lines that were not understood.
importing::Run chosenRun(std::span<const importing::Input>, const Options&);

/// The run in the bytes of a .lightcone file that came through a pipe.
session::Recording recordingIn(std::string bytes, const std::string& name);

/// Opens a recording, or runs a scenario.
session::Recording openOwnRun(const std::string& path);

/// The run that several logs or folders tell together.
session::Recording joinLogs(const Words& paths, const Options&);

/// Opens a .lightcone file, runs a scenario, or imports a log or a folder.
session::Recording openAnyRun(const std::string& path, const Options&, const Overrides&);

} // namespace lightcone::cli

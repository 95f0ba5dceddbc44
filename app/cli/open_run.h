#pragma once

#include "app/cli/arguments.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/session/runner/recording.h"

#include <string>

/// Opens the run that a subcommand's FILE names: a trace, a scenario or logs.
namespace lightcone::cli {

/// Reads a run from the bytes of a .lightcone file that came through a pipe.
session::Recording recordingIn(std::string bytes, const std::string& name);

/// Opens a recording, or runs a scenario.
session::Recording openTraceOrScenario(const std::string& path);

/// Imports several logs or folders as one run.
session::Recording joinLogs(const Arguments& paths, const Options&);

/// Opens a .lightcone file, runs a scenario, or imports a log or a folder.
session::Recording openAnyRun(const std::string& path, const Options&, const Overrides&);

/// Opens the subcommand's file, or joins its logs. Reports damaged parts on stderr.
session::Recording loadRunArgument(const Options&);

/// Corrects the clocks of an old recording before it is measured, and says so on stderr.
session::Recording withCorrectedClocks(session::Recording, const Options&);

/// Returns the files that opening `file` may read: also the other parts of a flight recording, and
/// the logs in a folder.
Arguments inputFilesOf(const std::string& file);

/// Returns the exit status of a subcommand that has printed all its output. A damaged file counts
/// as wrong input.
int exitStatusOf(const session::Recording&);

} // namespace lightcone::cli

#pragma once

#include "app/cli/arguments.h"
#include "app/cli/scenarios/scenario_input.h"
#include "engine/session/runner/recording.h"

#include <string>

/// Opens the run that a subcommand's FILE names: a trace, a scenario or logs.
namespace lightcone::cli {

/// The run in the bytes of a .lightcone file that came through a pipe.
session::Recording recordingIn(std::string bytes, const std::string& name);

/// Opens a recording, or runs a scenario.
session::Recording openTraceOrScenario(const std::string& path);

/// The run that several logs or folders tell together.
session::Recording joinLogs(const Arguments& paths, const Options&);

/// Opens a .lightcone file, runs a scenario, or imports a log or a folder.
session::Recording openAnyRun(const std::string& path, const Options&, const Overrides&);

/// Opens the verb's file, or joins its logs. Reports damaged parts on stderr.
session::Recording loadRunArgument(const Options&);

/// Corrects the clocks of an old recording before it is measured, and says so on stderr.
session::Recording withCorrectedClocks(session::Recording, const Options&);

/// The files that opening this one may read: a flight recording continues its other parts, and a
/// folder stands for its logs.
Arguments inputFilesOf(const std::string& file);

/// The exit status of a verb that has shown everything. A damaged file counts as wrong input.
int exitStatusOf(const session::Recording&);

} // namespace lightcone::cli

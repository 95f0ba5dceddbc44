#pragma once

#include "app/cli/arguments.h"
#include "app/cli/long_work.h"
#include "engine/session/runner/recording.h"

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace lightcone::cli {

/// The folder with scenarios and the theme.
std::filesystem::path resources();

/// The KEY=VALUE settings of an option, for a scenario's cluster line.
std::vector<scenario::Setting> settingsOf(const Options&, const std::string& option);

/// The settings from --set and --seed.
std::vector<scenario::Setting> overridesOf(const Options&);

/// Opens the verb's file, or joins its logs. Reports damaged parts on stderr.
session::Recording loadOne(const Options&);

/// Corrects the clocks of an old recording before it is measured, and says so on stderr.
session::Recording withRightClocks(session::Recording, const Options&);

/// The files that opening this one may read: a flight recording continues its other parts, and a
/// folder stands for its logs.
Words filesBehind(const std::string& file);

/// The condition of --where; call it for all events in order. An empty function if the option is
/// missing.
using Where = std::function<bool(EventId, const trace::Event&)>;
Where whereOf(const Options&, const trace::TracePtr&);

/// Which event a time stands for. The first from a time on may lie behind the run's end.
enum class AtTime : bool { LastUpTo, FirstFrom };

/// The event that an option names: "812", "#812", or a time of the run, "200ms".
EventId eventOf(const Options&, const std::string& option, const trace::Trace&,
                AtTime = AtTime::LastUpTo);

/// The node or client of --node; nothing without the option.
std::optional<NodeId> nodeNamedIn(const Options&, const trace::About&);

/// The word of --request, with the request's name in place of "slowest". Empty without it.
std::string requestNameOf(const Options&, const session::Recording&);

/// The exit status of a verb that has shown everything. A damaged file counts as wrong input.
int statusOf(const session::Recording&);

} // namespace lightcone::cli

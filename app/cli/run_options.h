#pragma once

#include "app/cli/arguments.h"
#include "app/cli/long_work.h"
#include "engine/session/runner/recording.h"

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

/// The values of the options that set up a run, or that select a part of it.
namespace lightcone::cli {

/// The folder with scenarios and the theme.
std::filesystem::path resources();

/// The KEY=VALUE settings of an option, for a scenario's cluster line.
std::vector<scenario::parser::Setting> settingsOf(const Options&, const std::string& option);

/// The settings from --set and --seed.
std::vector<scenario::parser::Setting> overridesOf(const Options&);

/// The condition of --where; call it for all events in order. An empty function if the option is
/// missing.
using EventPredicate = std::function<bool(EventId, const trace::Event&)>;
EventPredicate whereFilterOf(const Options&, const trace::TracePtr&);

/// Which event a time stands for. The first from a time on may lie behind the run's end.
enum class TimeRounding : bool { LastUpTo, FirstFrom };

/// The event that an option names: "812", "#812", or a time of the run, "200ms".
EventId eventOf(const Options&, const std::string& option, const trace::Trace&,
                TimeRounding = TimeRounding::LastUpTo);

/// The node or client of --node; nothing without the option.
std::optional<NodeId> nodeNamedIn(const Options&, const trace::RunInfo&);

/// The word of --request, with the request's name in place of "slowest". Empty without it.
std::string requestNameOf(const Options&, const session::Recording&);

} // namespace lightcone::cli

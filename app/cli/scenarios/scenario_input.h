#pragma once

#include "app/cli/arguments.h"
#include "engine/scenario/parser/plan.h"

#include <optional>
#include <string>
#include <vector>

/// Resolves a command-line argument, which names a file or a protocol, to a scenario.
namespace lightcone::cli {

using Overrides = std::vector<scenario::parser::Setting>;

/// Adds --set and --seed, for a subcommand that inspects runs of any kind.
void addScenarioOptions(Options&);

/// Returns true if the word names a protocol. A file of that name takes precedence.
bool namesProtocol(const std::string& word);

/// Returns the scenario of a file or a protocol. A protocol runs like a new run in the window, with
/// its proposed settings and traffic, plus the overrides. `length` is the time at which the run
/// ends.
std::string scenarioTextFor(const std::string& word, const Overrides&,
                            std::optional<Duration> length = {});

/// Prints Plan::notice, unless this process has already printed it for the plan's file. The
/// functions that load a scenario call this.
void warnOfPlan(const scenario::parser::Plan&);

/// Loads a scenario file.
scenario::parser::PlanPtr planOfFile(const std::string& file, const Overrides& = {});

/// Loads the scenario of a file or a protocol, and reports all errors of a file.
scenario::parser::PlanPtr planFor(const Options&, const std::string& word, const Overrides&,
                                  std::optional<Duration> length = {});

/// Refuses a scenario's file with this error, and also reports the errors in its other lines.
[[noreturn]] void refuseScenario(const Options&, const std::string& file, const Error&,
                                 const Overrides&);

} // namespace lightcone::cli

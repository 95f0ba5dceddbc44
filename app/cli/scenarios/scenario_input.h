#pragma once

#include "app/cli/arguments.h"
#include "engine/scenario/parser/plan.h"

#include <optional>
#include <string>
#include <vector>

/// The scenario that a word of the command line stands for: a file, or a protocol.
namespace lightcone::cli {

using Overrides = std::vector<scenario::parser::Setting>;

/// --set and --seed, for a verb that looks into runs of any kind.
void addScenarioOptions(Options&);

/// A file of that name comes first.
bool namesProtocol(const std::string& word);

/// A protocol runs as a new run does in the window: with the settings and the traffic that it
/// proposes beside the overrides. length: up to when the run goes on.
std::string scenarioTextFor(const std::string& word, const Overrides&,
                            std::optional<Duration> length = {});

scenario::parser::PlanPtr planFor(const Options&, const std::string& word, const Overrides&,
                                  std::optional<Duration> length = {});

/// Refuses a scenario's file for that error, and for those in its other lines.
[[noreturn]] void refuseScenario(const Options&, const std::string& file, const Error&,
                                 const Overrides&);

} // namespace lightcone::cli

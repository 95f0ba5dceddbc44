#pragma once

#include "engine/search/experiment/experiment.h"
#include "engine/session/replay/what_if.h"

namespace lightcone::search::experiment {

/// Turns the scenario of one run into lines that mean the same under other seeds and settings.
/// Clicks become times, and nodes become the roles that they had. It varies nothing yet.
Result<ExperimentDesign> designOfRun(const std::string& scenario, const Progress&);

/// Compares that run with a what-if of it, over many seeds from their fork on.
Result<ExperimentDesign> designOfFork(const std::string& scenario, const session::WhatIfRun&,
                                      const Progress&);

/// Reads a file's text. The clicks of a saved session are transferred, unless it has a fork.
Result<ExperimentDesign> readDesign(const std::string& text, const std::string& file,
                                    const Progress&);

/// The roles and the members that a fault can be aimed at.
std::vector<std::string> targetsOf(const scenario::parser::Plan& cluster);

/// The roles of the running members, where these are won and lost.
std::map<NodeId, std::string> changingRoles(const session::ScenarioRunner&);

/// Members that are not named form a group, also in a cluster of another size.
void leaveLargestGroupUnnamed(faults::actions::Partition&, const trace::RunInfo&);

} // namespace lightcone::search::experiment

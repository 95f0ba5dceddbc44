#pragma once

#include "engine/search/experiment/experiment.h"
#include "engine/session/replay/what_if.h"

namespace lightcone::search::experiment {

/// Converts the scenario of one run into a design whose lines keep their meaning under other seeds
/// and settings. Clicks become timed lines, and node names become the roles that the nodes had. The
/// design has no variation yet.
Result<ExperimentDesign> designOfRun(const std::string& scenario, const Progress&);

/// Returns a design that compares a run with one of its what-ifs, over many seeds that take effect
/// at the fork.
Result<ExperimentDesign> designOfFork(const std::string& scenario, const session::WhatIfRun&,
                                      const Progress&);

/// Parses the text of a file. Converts the clicks of a saved session as designOfRun() does, unless
/// the design has a fork.
Result<ExperimentDesign> readDesign(const std::string& text, const std::string& file,
                                    const Progress&);

/// Returns the roles and members that a fault can target.
std::vector<std::string> targetsOf(const scenario::parser::Plan& cluster);

} // namespace lightcone::search::experiment

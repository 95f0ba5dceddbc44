#pragma once

#include "tests/tidy/source.h"

#include <string>
#include <vector>

namespace lightcone::tidy {

/// A line that breaks a rule, with one sentence that names the rule and the reason.
struct Finding
{
    std::string path;
    int line = 0;
    std::string sentence;
};

/// Includes point to a lower layer, or stay in their module.
std::vector<Finding> checkLayers(const Source& source);

/// Protocols and the simulation must not use anything that differs between machines.
std::vector<Finding> checkDeterminism(const Source& source);

/// Views and pictures ask capabilities and the model. They test no origin of a run, parse no acts
/// or parameters, and count no requests.
std::vector<Finding> checkSourceNeutrality(const Source& source);

/// Only the listed readers search a text for words, compare it with words, or match it with them.
std::vector<Finding> checkOwnSentences(const Source& source);

/// Length, include guard, namespace, unfinished work.
std::vector<Finding> checkShape(const Source& source);

/// All of these checks.
std::vector<Finding> checkAll(const Source& source);

} // namespace lightcone::tidy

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

/// Checks that includes point to a lower layer, or stay in their module.
std::vector<Finding> checkLayers(const Source& source);

/// Checks that protocols and the simulation use nothing that differs between machines.
std::vector<Finding> checkDeterminism(const Source& source);

/// Checks that views and drawings rely on capabilities and the model. They must not test a run's
/// origin, parse actions or parameters, or count requests.
std::vector<Finding> checkSourceNeutrality(const Source& source);

/// Checks that only the listed readers search a text for words, or compare or match it with words.
std::vector<Finding> checkOwnSentences(const Source& source);

/// Checks the file's length, include guard and namespace, and looks for unfinished work.
std::vector<Finding> checkShape(const Source& source);

/// Checks that no code or comment of the protocols and the simulation names a release.
std::vector<Finding> checkNoRelease(const Source& source);

/// Runs all checks above.
std::vector<Finding> checkAll(const Source& source);

} // namespace lightcone::tidy

#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::parser {

/// Returns up to 20 errors of parseScenario() and preparePlan(), sorted by line: the first error of
/// each line and of each cluster setting. Omits errors that may only be a consequence of another
/// error.
std::vector<Error> allErrorsIn(std::string text, const std::string& file,
                               const std::vector<Setting>& overrides = {});

} // namespace lightcone::scenario::parser

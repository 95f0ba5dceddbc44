#pragma once

#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::parser {

/// The errors of parseScenario() and prepare(), by line: the first one of each line and of each
/// setting of the cluster, up to 20. It leaves out what may only follow from another error.
std::vector<Error> allErrorsIn(std::string text, const std::string& file,
                               const std::vector<Setting>& overrides = {});

} // namespace lightcone::scenario::parser

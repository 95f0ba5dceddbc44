#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"

namespace lightcone::analysis::checkers {

bool knows(Model, Action);

/// The operations that a model knows, in words.
std::string_view actionsOf(Model);

} // namespace lightcone::analysis::checkers

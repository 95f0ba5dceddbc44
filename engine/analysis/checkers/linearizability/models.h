#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"

namespace lightcone::analysis::checkers {

bool supportsAction(ObjectModel, Action);

/// The operations that a model knows, in words.
std::string_view supportedActionsText(ObjectModel);

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"

namespace lightcone::analysis::checkers {

bool supportsAction(ObjectModel, Action);

/// Returns the operations that a model supports, as text for error messages.
std::string_view supportedActionsText(ObjectModel);

} // namespace lightcone::analysis::checkers

#pragma once

#include "engine/faults/actions/act.h"

#include <vector>

namespace lightcone::faults::actions {

/// Returns all node references in an act, in the order of its text.
std::vector<NodeReference*> referencesIn(Act&);

} // namespace lightcone::faults::actions

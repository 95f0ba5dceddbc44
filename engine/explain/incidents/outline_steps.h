#pragma once

#include "engine/explain/incidents/incident.h"

#include <span>

namespace lightcone::explain::incidents {

/// Sorts the decisive steps into the gaps of an outline. Element i has the steps to list before
/// entry i, and the last element those after all entries. A step is left out if the title of an
/// entry already reports it, as for an election. The results point into `steps`.
std::vector<std::vector<const episodes::DecisiveStep*>>
stepsAroundEntries(std::span<const RunOutline::Entry>, const episodes::DecisiveSteps& steps);

} // namespace lightcone::explain::incidents

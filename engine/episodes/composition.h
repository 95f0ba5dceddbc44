#pragma once

#include "engine/episodes/service.h"

namespace lightcone::episodes {

/// Nests the findings under the faults and recoveries that their evidence leads to, says which
/// faults changed nothing, and folds repeats.
std::vector<Episode> composed(std::vector<Episode> findings, const Cluster&, const ServiceTracker&,
                              Instant now);

/// Replaces the oldest episodes of a long list by one digest.
void shorten(std::vector<Episode>&);

} // namespace lightcone::episodes

#pragma once

#include "engine/explain/episodes/cluster_tracker.h"

namespace lightcone::explain::episodes {

/// Adds what only all findings together show, and orders them by time.
void completeFindings(std::vector<Episode>&, const trace::Trace&);

/// Nests the findings under the faults and recoveries that their evidence leads to, and folds
/// repeats.
std::vector<Episode> nestFindings(std::vector<Episode> findings, const ClusterTracker&);

/// Replaces the oldest episodes of a long list by one digest.
void digestOldEpisodes(std::vector<Episode>&);

} // namespace lightcone::explain::episodes

#pragma once

#include "engine/explain/episodes/cluster_tracker.h"

namespace lightcone::explain::episodes {

/// Folds each `close` that the list of faults joins to a crash into the episode of that crash.
void joinKilledProcesses(std::vector<Episode>&, const analysis::requests::RequestAnalysis&);

/// Adds the causes and episodes that can only be derived from all findings together, and sorts the
/// findings by time.
void completeFindings(std::vector<Episode>&, const analysis::requests::RequestAnalysis&);

/// Nests each finding under the fault or recovery that its evidence leads to, and folds repeats.
std::vector<Episode> nestFindings(std::vector<Episode> findings, const ClusterTracker&);

/// Replaces the oldest episodes of a long list by a single digest episode.
void digestOldEpisodes(std::vector<Episode>&);

} // namespace lightcone::explain::episodes

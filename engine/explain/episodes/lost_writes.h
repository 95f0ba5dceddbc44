#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/trace/losses.h"

namespace lightcone::explain::episodes {

/// Returns the episode of a write loss with its joint cause: what kept the writes from reaching
/// other nodes, and what removed the node that had them.
Episode episodeOfLoss(const ClusterTracker&, const trace::WriteLoss&);

/// Returns true for a loss with a restored or replaced disk, which no fault of the run explains.
bool isRollbackLoss(const Episode&);

} // namespace lightcone::explain::episodes

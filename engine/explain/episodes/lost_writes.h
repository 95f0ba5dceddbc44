#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/trace/losses.h"

namespace lightcone::explain::episodes {

/// Returns the episode of a write loss with its joint cause: what kept the writes from reaching
/// other nodes, and what removed the node that had them.
Episode episodeOfLoss(const ClusterTracker&, const trace::WriteLoss&);

} // namespace lightcone::explain::episodes

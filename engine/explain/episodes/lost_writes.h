#pragma once

#include "engine/explain/episodes/cluster_tracker.h"
#include "engine/trace/losses.h"

namespace lightcone::explain::episodes {

/// A loss with its joint cause: what kept the writes from the others, and what took their node
/// away.
Episode episodeOfLoss(const ClusterTracker&, const trace::WriteLoss&);

} // namespace lightcone::explain::episodes

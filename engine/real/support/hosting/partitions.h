#pragma once

#include "engine/core/dice.h"
#include "engine/sim/actions.h"

#include <vector>

namespace lightcone::real::support::hosting {

/// Splits the nodes into two groups at random. The first group gets `first` nodes.
std::vector<std::vector<NodeId>> splitAtRandom(std::vector<NodeId>, std::size_t first, Dice&);

/// One of the partitions of Maelstrom's nemesis: one node, less than a third or the smaller half is
/// cut off, or each node hears a majority of its own. A shape that would cut nothing is not drawn.
std::vector<sim::Action> drawPartition(const std::vector<NodeId>&, Dice&);

} // namespace lightcone::real::support::hosting

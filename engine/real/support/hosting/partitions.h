#pragma once

#include "engine/core/dice.h"
#include "engine/sim/actions.h"

#include <vector>

namespace lightcone::real::support::hosting {

/// Splits the nodes into two groups at random. The first group gets `first` nodes.
std::vector<std::vector<NodeId>> splitAtRandom(std::vector<NodeId>, std::size_t first, Dice&);

/// Picks one of the partitions of Maelstrom's nemesis at random. Either one node, less than a third
/// of the nodes or the smaller half is cut off, or each node is connected to a different majority.
/// A shape that would cut no link is never picked.
std::vector<sim::Action> drawPartition(const std::vector<NodeId>&, Dice&);

} // namespace lightcone::real::support::hosting

#pragma once

#include "engine/render/topology/topology.h"

#include <array>
#include <optional>
#include <vector>

namespace lightcone::render {

using PartitionSides = std::array<std::vector<NodeId>, 2>;

/// The members on each side of a line that a person has drawn. Nothing unless it passes between two
/// cards. Members that share a card are on its side.
std::optional<PartitionSides> splitAlong(const TopologyLayout&, Point from, Point to);

/// "partition {n1 n2} {n3}"
std::string partitionLine(const trace::RunInfo&, const PartitionSides&);

} // namespace lightcone::render

#pragma once

#include "engine/render/topology/topology.h"

#include <array>
#include <optional>
#include <vector>

namespace lightcone::render {

using PartitionSides = std::array<std::vector<NodeId>, 2>;

/// Returns the members on each side of a line that the user has drawn, or nullopt unless the line
/// passes between two cards. Members that share a card are on that card's side.
std::optional<PartitionSides> splitAlong(const TopologyLayout&, Point from, Point to);

/// Returns the scenario line for a partition: "partition {n1 n2} {n3}".
std::string partitionLine(const trace::RunInfo&, const PartitionSides&);

/// Returns the scenario lines for a wall that the user has drawn. A `partition` line heals the
/// links within each side, but a wall keeps all earlier cuts.
std::vector<std::string> wallLines(const trace::RunInfo&, const trace::ClusterState&,
                                   const PartitionSides&);

} // namespace lightcone::render

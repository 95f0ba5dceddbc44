#pragma once

#include "engine/render/topology/topology.h"

#include <span>

namespace lightcone::render {

/// Returns true if the clients are drawn in the headings of their regions instead of a strip of
/// their own. A lesson keeps the clients' cards, because its texts speak of single requests.
bool hasClientsInRegions(const trace::RunInfo&, const TopologyOptions&);

/// Gives the clients of each region one tag, at the left of the region's heading.
void layOutClientsInRegions(TopologyLayout&, const trace::RunInfo&,
                            std::span<const NodeId> clients);

} // namespace lightcone::render

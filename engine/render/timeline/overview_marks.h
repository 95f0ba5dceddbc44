#pragma once

#include "engine/render/timeline/overview_frame.h"

namespace lightcone::render {

/// Draws a mark for each decisive step of the lane's nodes, with the step's short text where there
/// is room. Call this after the lane's bands, whose labels come first.
void drawDecisionMarks(OverviewFrame&, const std::vector<NodeId>& nodes, double y, double pitch);

} // namespace lightcone::render

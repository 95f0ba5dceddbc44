#pragma once

#include "engine/core/bytes.h"
#include "engine/scenario/parser/plan.h"

#include <cstdint>
#include <string>

namespace lightcone::real::cluster {

struct LivePlan
{
    scenario::parser::PlanPtr plan;
    bool exact = true; ///< see ReplayParameters::exact
};

/// Builds the plan for replaying real nodes from what the nodes report about themselves. `shapes`
/// is announcedShapes() of the nodes' build.
Result<LivePlan> livePlan(const std::string& protocolId, std::uint64_t shapes,
                          const std::string& software, BytesView encodedParameters);

} // namespace lightcone::real::cluster

#pragma once

#include "engine/core/bytes.h"
#include "engine/scenario/parser/plan.h"

#include <cstdint>
#include <string>

namespace lightcone::real::cluster {

struct LivePlan
{
    scenario::parser::PlanPtr plan;
    bool exact = true; ///< see Repetition
};

/// The plan that repeats real nodes, from what they say about themselves. shapes:
/// announcedShapes() of their build.
Result<LivePlan> livePlan(const std::string& protocolId, std::uint64_t shapes,
                          const std::string& software, BytesView encodedParameters);

} // namespace lightcone::real::cluster

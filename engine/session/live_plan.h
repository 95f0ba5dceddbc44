#pragma once

#include "engine/core/bytes.h"
#include "engine/scenario/plan.h"

#include <cstdint>
#include <string>

namespace lightcone::session {

/// The plan that repeats real nodes, from what they say about themselves. shapes:
/// live::watchedShapes() of their build.
Result<scenario::PlanPtr> livePlan(const std::string& protocolId, std::uint64_t shapes,
                                   const std::string& software, BytesView encodedParameters);

} // namespace lightcone::session

#pragma once

#include "engine/node/protocol.h"
#include "engine/scenario/parser/plan.h"

namespace lightcone::real::cluster {

/// Builds the plan for replaying real nodes that have these parameters.
Result<scenario::parser::PlanPtr> livePlan(const node::Protocol&,
                                           const describe::Value& parameters);

} // namespace lightcone::real::cluster

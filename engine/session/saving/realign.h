#pragma once

#include "engine/scenario/parser/plan.h"

namespace lightcone::session {

/// Gives a saved session the steps of its release, and checks whether it still runs as it was
/// saved; another build or an edit can change that. If not, the result says from where it differs
/// (Plan::notice), and has what the user did at the steps that correspond to the saved ones. Any
/// other plan is returned as it is.
Result<scenario::parser::PlanPtr> realigned(Result<scenario::parser::PlanPtr>);

} // namespace lightcone::session

#pragma once

#include "engine/scenario/parser/plan.h"

namespace lightcone::session {

/// Applies the behaviour of a saved session's release, and checks whether the session still runs as
/// it was saved. Another build or an edit can change the run. In that case Plan::notice says where
/// the run begins to differ, and the user's interventions move to the corresponding steps. A plan
/// that is not a saved session is returned unchanged.
Result<scenario::parser::PlanPtr> realigned(Result<scenario::parser::PlanPtr>);

} // namespace lightcone::session

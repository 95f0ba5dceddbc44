#pragma once

#include "engine/scenario/parser/plan.h"

namespace lightcone::session {

/// Checks whether a saved session still runs as it was saved. Another release or an edit can shift
/// its event numbers; the user's interventions and notes then move to the corresponding steps. If
/// the run itself differs, Plan::difference and Plan::notice say where. A plan that is not a saved
/// session is returned unchanged. `savedEvent`, if given, is replaced by its number in the new run.
Result<scenario::parser::PlanPtr> realigned(Result<scenario::parser::PlanPtr>,
                                            EventId* savedEvent = nullptr);

/// Prepares a scenario that may be a saved session: migrates its settings, and realigns it.
Result<scenario::parser::PlanPtr>
prepareStoredScenario(Result<scenario::parser::Scenario>,
                      const std::vector<scenario::parser::Setting>& overrides = {});

} // namespace lightcone::session

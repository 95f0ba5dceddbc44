#pragma once

#include "engine/search/experiment/mitigations.h"

namespace lightcone::search::experiment {

/// Extends the scenarios of the ranked mitigations to the end of the run, because the search ends
/// its runs soon after the incident. A scenario keeps the user's text if that gives the same
/// impact, which it cannot if a fault has followed its role to another node.
void completeScenarios(MitigationResults&, const session::RunPrefix&, const TimedRun&,
                       const Progress&);

} // namespace lightcone::search::experiment

#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/render/algorithm/explanation.h"

namespace lightcone::explain::episodes {

/// Returns the root cause of a step: of the reasons that the step has marked, the reason with the
/// latest fault. If there is none, returns what delayed the waits that the step continues or ends.
/// If the step has marks, the analysis reads on up to `last`.
render::StepRootCause rootCauseOfStep(analysis::requests::RequestAnalysis&, EventId step,
                                      EventId last, const render::Vocabulary&);

} // namespace lightcone::explain::episodes

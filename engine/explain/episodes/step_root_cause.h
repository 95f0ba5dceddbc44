#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/render/algorithm/explanation.h"

namespace lightcone::explain::episodes {

/// Of the grounds that a step has marked, the one with the newest fault. Without any, what held up
/// the waits that it continues or ends. The analysis reads on up to `last` if the step has marks.
render::StepRootCause rootCauseOfStep(analysis::requests::RequestAnalysis&, EventId step,
                                      EventId last, const render::Vocabulary&);

} // namespace lightcone::explain::episodes

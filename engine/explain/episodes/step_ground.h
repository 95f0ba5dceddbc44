#pragma once

#include "engine/analysis/requests/analysis.h"
#include "engine/render/algorithm/account.h"

namespace lightcone::episodes {

/// Of the grounds that a step has marked, the one with the newest fault. Without any, what held up
/// the waits that it continues or ends. The analysis reads on up to `last` if the step has marks.
picture::StepGround groundOfStep(analysis::Analysis&, EventId step, EventId last,
                                 const picture::Words&);

} // namespace lightcone::episodes

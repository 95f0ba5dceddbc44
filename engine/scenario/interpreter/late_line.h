#pragma once

#include "engine/scenario/parser/plan.h"

#include <string>

namespace lightcone::script {

/// The remark on a line that ran later than its `at`.
std::string lateLineText(const scenario::PlannedLine&, Instant wanted, Instant began);

} // namespace lightcone::script

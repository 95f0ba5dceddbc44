#pragma once

#include "engine/scenario/parser/plan.h"

#include <string>

namespace lightcone::scenario::interpreter {

/// Returns the warning for a line that ran later than its `at` time.
std::string lateLineText(const parser::PlannedLine&, Instant expected, Instant began);

} // namespace lightcone::scenario::interpreter

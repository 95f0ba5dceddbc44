#pragma once

#include "engine/scenario/parser/plan.h"

#include <string>

namespace lightcone::scenario::interpreter {

/// The remark on a line that ran later than its `at`.
std::string lateLineText(const parser::PlannedLine&, Instant expected, Instant began);

} // namespace lightcone::scenario::interpreter

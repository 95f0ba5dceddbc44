#pragma once

#include "engine/search/experiment/variables.h"

namespace lightcone::search::experiment {

/// Writes out the short forms in a `vary` line: "1..3" for 1, 2 and 3, and "2, 5, 10%" for three
/// percentages. What is a value by itself stays one. The error names a number whose unit is in
/// doubt.
Result<void> expandValues(Variation&, const Variable&, const scenario::parser::Plan& cluster);

} // namespace lightcone::search::experiment

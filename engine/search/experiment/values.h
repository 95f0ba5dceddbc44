#pragma once

#include "engine/search/experiment/variables.h"

namespace lightcone::search::experiment {

/// Expands the shorthands in a `vary` line: "1..3" to 1, 2 and 3, and "2, 5, 10%" to three
/// percentages. A text that is already a valid value stays unchanged. Returns an error that names a
/// number whose unit is ambiguous.
Result<void> expandValues(Variation&, const Variable&, const scenario::parser::Plan& cluster);

} // namespace lightcone::search::experiment

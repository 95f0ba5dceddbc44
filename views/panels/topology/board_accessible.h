#pragma once

namespace lightcone::topology {

/// Lets screen readers read each BoardView: its description is its text, row by row.
void installBoardAccessibility();

} // namespace lightcone::topology

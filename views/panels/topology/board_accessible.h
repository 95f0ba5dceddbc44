#pragma once

namespace lightcone::panels::topology {

/// Lets screen readers read each BoardView: its description is its text, row by row.
void installBoardAccessibility();

} // namespace lightcone::panels::topology

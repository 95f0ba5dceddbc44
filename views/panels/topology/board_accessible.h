#pragma once

namespace lightcone::panels::topology {

/// Makes each BoardView accessible to screen readers. Its description is the board's text, row by
/// row.
void installBoardAccessibility();

} // namespace lightcone::panels::topology

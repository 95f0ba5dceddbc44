#pragma once

namespace lightcone::panels::timeline {

/// What the left mouse button is doing in the diagram.
enum class DragMode {
    None,
    Pressed, ///< a click, unless the pointer moves
    Pan,
    Scrub, ///< moves the cursor along the ruler
};

} // namespace lightcone::panels::timeline

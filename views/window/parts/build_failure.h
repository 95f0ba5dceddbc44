#pragma once

#include <QString>

namespace lightcone::window {

/// One sentence if the build that installer/run does behind the window has failed; otherwise empty.
/// That script then creates the file that LIGHTCONE_BUILD_FAILED names.
[[nodiscard]] QString buildFailure();

} // namespace lightcone::window

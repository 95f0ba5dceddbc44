#pragma once

#include "engine/web/storyboard.h"

#include <string>

namespace lightcone::web {

/// Returns the keyframes of a storyboard for a wide and a narrow screen, as JSON. README.md in this
/// folder has the format. `onlyStills` leaves out the animation between the steps.
Result<std::string> filmOf(const Storyboard&, const Progress& = {}, bool onlyStills = false);

} // namespace lightcone::web

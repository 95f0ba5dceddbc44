#pragma once

#include "engine/web/storyboard.h"

#include <string>

namespace lightcone::web {

/// The key drawings of a story for a wide and a narrow screen, as JSON. README.md in this folder
/// has the format. onlyStills: there is no way from one step to the next.
Result<std::string> filmOf(const Storyboard&, const Progress& = {}, bool onlyStills = false);

} // namespace lightcone::web

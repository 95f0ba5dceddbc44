#pragma once

#include "engine/core/time.h"

#include <string_view>

namespace lightcone::scenario::pacing {

/// Returns the time needed to read a text at 200 words or 300 Chinese characters a minute, plus a
/// moment to find the text and look at the picture.
Duration readingTime(std::string_view text);

} // namespace lightcone::scenario::pacing

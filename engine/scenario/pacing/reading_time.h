#pragma once

#include "engine/core/time.h"

#include <string_view>

namespace lightcone::scenario::pacing {

/// The time that a person needs to read a text: at 200 words or 300 Chinese characters a minute,
/// and a moment more to find it and to look at the picture.
Duration readingTime(std::string_view text);

} // namespace lightcone::scenario::pacing

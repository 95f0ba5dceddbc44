#pragma once

#include "engine/trace/trace.h"

#include <string_view>

namespace lightcone::trace {

/// About::origin of a run that only polls the status of somebody's cluster. Each poll is a Timer.
/// Nobody knows why a member gives no answer: that is a Gap, and the member counts as crashed,
/// without a state, until it answers again.
constexpr std::string_view watchedOrigin = "watched";

inline bool isWatched(const About& about)
{
    return about.origin == watchedOrigin;
}

} // namespace lightcone::trace

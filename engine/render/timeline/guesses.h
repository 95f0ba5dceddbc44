#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <algorithm>
#include <string>

namespace lightcone::render {

/// The mark at the tail of a message whose cause is a guess: a hollow diamond.
PathItem guessedCauseMarker(Point at, ColorRole);

/// In a run without times, the instants count steps.
constexpr Duration stepLength = std::chrono::milliseconds(1);
constexpr std::uint64_t stepAt(Instant at)
{
    return static_cast<std::uint64_t>(std::max(at.time_since_epoch(), Duration{}) / stepLength);
}

/// Explains the marks of guesses that a timeline has, in one line. Empty if it has none.
std::string legendOfGuesses(const Drawing& timeline, const trace::RunInfo&, const Vocabulary&);

} // namespace lightcone::render

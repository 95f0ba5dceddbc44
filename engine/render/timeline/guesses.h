#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <algorithm>
#include <string>

namespace lightcone::render {

/// Returns the hollow diamond that marks the tail of a message whose cause is a guess.
PathItem guessedCauseMarker(Point at, ColorRole);

/// A run without timestamps advances by this much for each step.
constexpr Duration stepLength = std::chrono::milliseconds(1);
constexpr std::uint64_t stepAt(Instant at)
{
    return static_cast<std::uint64_t>(std::max(at.time_since_epoch(), Duration{}) / stepLength);
}

/// Returns a one-line legend for the markers of guesses in the timeline; empty if there are none.
std::string legendOfGuesses(const Drawing& timeline, const trace::RunInfo&, const Vocabulary&);

} // namespace lightcone::render

#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/find/trial.h"
#include "engine/scenario/plan.h"

#include <optional>
#include <string>

namespace lightcone::find {

/// A scenario that shows a breach.
struct Lesson
{
    std::string scenario{};
    Breach breach{};
};

/// Returns the shortest scenario found that still fails in the same way. It has fewer lines, nodes
/// and settings, simpler times, and narration. Every line except the narration is needed for the
/// failure. Returns nothing if the draft does not reproduce the breach. If cancelled, returns the
/// best result so far.
std::optional<Lesson> shrink(const Draft&, const Breach&, const Progress& = {});

/// The same for any failing scenario. Returns an error if the scenario does not fail.
Result<Lesson> shrink(const scenario::PlanPtr&, const Progress& = {});

/// The draft as it is. Nothing if it does not show the breach.
std::optional<Lesson> repeat(const Draft&, const Breach&);

} // namespace lightcone::find

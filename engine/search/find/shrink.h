#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/scenario/parser/plan.h"
#include "engine/search/find/attempt.h"

#include <optional>
#include <string>

namespace lightcone::search::find {

/// A scenario that shows a breach.
struct FailingScenario
{
    std::string scenario{};
    Symptom violation{};
};

/// Returns the shortest scenario found that still fails in the same way and, for a line, for the
/// same Reason. It has fewer lines, nodes and settings, simpler times, and narration. Returns
/// nothing if the draft does not reproduce the breach. If cancelled, returns the best result so
/// far.
std::optional<FailingScenario> shrink(const ScenarioDraft&, const Symptom&, const Progress& = {});

/// The same for a scenario and its trial, which has a breach.
FailingScenario shrink(const scenario::parser::PlanPtr&, const AttemptResult&,
                       const Progress& = {});

/// The same for any failing scenario. A broken invariant comes before a line that fails. Returns an
/// error if the scenario does not fail.
Result<FailingScenario> shrink(const scenario::parser::PlanPtr&, const Progress& = {});

/// The draft as it is. Nothing if it does not show the breach.
std::optional<FailingScenario> reproduceUnshrunk(const ScenarioDraft&, const Symptom&);

} // namespace lightcone::search::find

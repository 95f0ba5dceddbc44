#pragma once

#include "engine/search/find/attempt.h"

#include <string>

namespace lightcone::search::find {

/// Returns the draft as a lesson, with a title, a summary and a sentence for each act. The draft
/// must be valid. If `explained` is false, the summary says that no act is known to cause the
/// failure.
std::string narratedScenario(const ScenarioDraft&, const Symptom&, bool explained = true);

} // namespace lightcone::search::find

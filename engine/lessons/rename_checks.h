#pragma once

#include "engine/core/progress.h"
#include "engine/scenario/parser/scenario.h"

#include <filesystem>
#include <vector>

namespace lightcone::session {
struct Recording;
}

namespace lightcone::lessons {

/// Returns a diagnostic for each `rename word` of a lesson that matches nothing. `run` is the
/// lesson's own run, and `scenarios` is the folder that holds the translations.
///
/// A rename matches if the lesson or one of its offers draws the text at any event, in any
/// language. It also matches a text that the translations list, or a name in a parameter, because a
/// student's own action can make these appear. Returns nothing if cancelled.
std::vector<scenario::parser::ExerciseDiagnostic>
unmatchedRenames(const scenario::parser::Scenario& lesson, const session::Recording& run,
                 const std::filesystem::path& scenarios, const Progress& = {});

} // namespace lightcone::lessons

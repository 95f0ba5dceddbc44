#pragma once

#include "app/cli/arguments.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario_translation.h"

namespace lightcone::cli {

/// Grades saved sessions and folders of them, prints the result, and returns the exit status.
int gradeSessions(const scenario::parser::PlanPtr& lesson, const Arguments& paths, const Options&,
                  const scenario::parser::ScenarioTranslation&);

/// Prints a warning to stderr for each typo in the lesson's tries, tasks and controls.
void warnOfTypos(const scenario::parser::Plan&);

} // namespace lightcone::cli

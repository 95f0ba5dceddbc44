#pragma once

#include "engine/core/progress.h"
#include "engine/lessons/tasks/task_status.h"
#include "engine/scenario/parser/plan.h"

#include <string>
#include <vector>

namespace lightcone::lessons {

/// Returns a task's status after the lesson and these lines have run. The error comes from the
/// task, or from the first line that fails.
Result<TaskStatus> checkTaskAfterLines(const scenario::parser::Scenario& lesson,
                                       const scenario::parser::Task&,
                                       const std::vector<std::string>& lines, const Progress& = {});

/// Returns the errors in a lesson's tries, tasks and controls that can be found without a run,
/// ordered by line: unknown parts, and words that the lesson's protocol does not have.
std::vector<scenario::parser::ExerciseDiagnostic> typosInOffers(const scenario::parser::Plan&);

/// Returns typosInOffers() if there are any. Otherwise runs every try, solution and choice of a
/// lesson, tests each claim with ten seeds, and returns one sentence for each failure.
std::vector<scenario::parser::ExerciseDiagnostic> diagnoseOffers(const scenario::parser::PlanPtr&,
                                                                 const Progress& = {});

} // namespace lightcone::lessons

#pragma once

#include "engine/core/progress.h"
#include "engine/lessons/tasks/task_status.h"
#include "engine/scenario/parser/plan.h"

#include <string>
#include <vector>

namespace lightcone::lessons {

/// What becomes of a task if these lines follow the lesson. The error is the task's, or that of the
/// first line that fails.
Result<TaskStatus> checkTaskAfterLines(const scenario::parser::Scenario& lesson,
                                       const scenario::parser::Task&,
                                       const std::vector<std::string>& lines, const Progress& = {});

/// The mistakes in a lesson's offers that show without a run, by line: unknown parts, and words
/// that the lesson's protocol does not have.
std::vector<scenario::parser::ExerciseDiagnostic> typosInOffers(const scenario::parser::Plan&);

/// The typos. If there are none, runs every try, solution and choice of a lesson, and each
/// claim for ten seeds. One sentence for each that fails.
std::vector<scenario::parser::ExerciseDiagnostic> diagnoseOffers(const scenario::parser::PlanPtr&,
                                                                 const Progress& = {});

} // namespace lightcone::lessons

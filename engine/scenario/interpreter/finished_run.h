#pragma once

#include "engine/analysis/query/moment.h"
#include "engine/core/error.h"
#include "engine/scenario/interpreter/line_report.h"
#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::interpreter {

/// Judges an expectation on a run that is over, as if its line had stood at the beginning. A plain
/// query about states stands at the end, and one about events asks for any event. The error says
/// why the query cannot be put to this run.
Result<LineReport> checkFinishedRun(parser::Expect, const analysis::query::RecordedRun&);

} // namespace lightcone::scenario::interpreter

#pragma once

#include "engine/analysis/query/moment.h"
#include "engine/core/error.h"
#include "engine/scenario/interpreter/line_report.h"
#include "engine/scenario/parser/scenario.h"

namespace lightcone::scenario::interpreter {

/// Checks an expectation against a finished run, as if it had been the scenario's first line. A
/// plain query about states is evaluated at the end of the run, and a plain query about events
/// holds if any event matches. Returns an error if the query cannot be applied to this run.
Result<LineReport> checkFinishedRun(parser::Expect, const analysis::query::RecordedRun&);

} // namespace lightcone::scenario::interpreter

#pragma once

#include "engine/scenario/interpreter/line_report.h"
#include "engine/scenario/interpreter/run_warning.h"
#include "engine/trace/trace.h"

#include <boost/json/array.hpp>

#include <string>
#include <string_view>
#include <vector>

/// Prints the results of a scenario's lines, in the same words for every source of runs.
namespace lightcone::cli {

/// Returns a suffix such as " (#12 at 3 ms)"; empty for no event.
std::string eventLocationText(const trace::Trace&, EventId);

/// Returns the verdict as users read it. nameOf(VerdictStatus) is the JSON value.
std::string_view verdictLabel(analysis::checkers::VerdictStatus);

void printLines(const trace::Trace&, const std::vector<scenario::interpreter::LineReport>&);
void printRemarks(const std::string& file, const trace::Trace&,
                  const std::vector<scenario::interpreter::RunWarning>&);
void printFailures(const std::string& file, const std::vector<analysis::checkers::Verdict>&);

/// Returns the verdicts of the failed lines. Counts only lines that are written in the scenario.
std::vector<analysis::checkers::Verdict>
failuresOf(const std::vector<scenario::interpreter::LineReport>&);

boost::json::array jsonOfLines(const std::vector<scenario::interpreter::LineReport>&);
boost::json::array jsonOfRemarks(const std::vector<scenario::interpreter::RunWarning>&);
boost::json::array jsonOfFailures(const std::vector<analysis::checkers::Verdict>&);

} // namespace lightcone::cli

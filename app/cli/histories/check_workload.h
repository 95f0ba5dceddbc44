#pragma once

#include "app/cli/json_text.h"
#include "engine/analysis/checkers/workloads/histories.h"

#include <boost/json/object.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace lightcone::cli {

/// Maps the event numbers in a verdict to the lines of a history file; empty for a run.
using EventLines = std::map<std::uint64_t, std::size_t>;

/// Formats the operations and steps of an anomaly as indented lines; empty if there are none.
std::string explanationText(const trace::Explanation&, const EventLines& = {});

/// Returns a violation as a JSON object. resources/manual/reference/json.md lists its members.
boost::json::object violationJson(const analysis::checkers::Verdict&, const EventLines& = {});

/// Prints the verdict on a workload, as JSON if there is a stream. Returns the exit status.
int reportWorkload(const analysis::checkers::CheckedHistory&, JsonStream*);

} // namespace lightcone::cli

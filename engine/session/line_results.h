#pragma once

#include "engine/scenario/interpreter/line_report.h"
#include "engine/session/session.h"

#include <map>
#include <optional>
#include <vector>

namespace lightcone::session {

class ScenarioRunner;

/// The reader's answers, by the index of their line.
using Answers = std::map<std::size_t, std::string>;

/// Returns the results of a simulated run's texts, questions, expectations and failed lines.
std::vector<LineResult> lineResultsOf(const ScenarioRunner&, const Answers&);

/// Converts the report of an expectation or a failed line to a LineResult. Returns nullopt for
/// other lines.
std::optional<LineResult> resultOf(const scenario::interpreter::LineReport&);

/// Adds the line results and warnings to the snapshot, as far as they were known at the event
/// `shown`.
void addLineResults(const std::vector<scenario::interpreter::LineReport>&,
                    const std::vector<scenario::interpreter::RunWarning>&, EventId shown,
                    Snapshot&);

} // namespace lightcone::session

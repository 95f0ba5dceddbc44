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

/// The texts, questions and expectations of a simulated run, and its lines that have failed.
std::vector<LineResult> lineResultsOf(const ScenarioRunner&, const Answers&);

/// An expectation, or a line that has failed, as a snapshot has it; nothing for other lines.
std::optional<LineResult> resultOf(const scenario::interpreter::LineReport&);

/// Adds these, and the remarks, as far as they were known at an event.
void addLineResults(const std::vector<scenario::interpreter::LineReport>&,
                    const std::vector<scenario::interpreter::RunWarning>&, EventId shown,
                    Snapshot&);

} // namespace lightcone::session

#pragma once

#include "engine/scenario/interpreter/line_report.h"
#include "engine/scenario/parser/scenario.h"

#include <boost/json/value.hpp>

#include <string>
#include <string_view>
#include <vector>

/// Decides whether a run has passed, has failed or is undecided, for every source of runs.
namespace lightcone::cli {

struct RunOutcome
{
    bool hasFailed = false;
    std::string undecided{}; ///< what the run has left open; empty if nothing

    [[nodiscard]] int exitStatus() const;
    [[nodiscard]] bool hasPassed() const { return !hasFailed && undecided.empty(); }

    /// Returns "passed", "FAILED" or "undecided".
    [[nodiscard]] std::string_view label() const;

    /// Prints the reason if the run is undecided.
    void printReason() const;
};

/// Names the first expectation that `stop` has cut short or skipped, or that asked for the check of
/// a history and got no verdict. Returns an empty string if there is none, and for a session that
/// ends where it was saved.
std::string undecidedExpectation(const scenario::parser::Scenario&,
                                 const std::vector<scenario::interpreter::LineReport>&);

/// Returns the value of the JSON key `holds`: null unless the rule holds or is violated.
boost::json::value jsonOfHolds(analysis::checkers::VerdictStatus);

/// Only a rule that holds is a success; a suspect one is undecided.
int exitStatusOf(analysis::checkers::VerdictStatus);

/// Returns the more severe exit status. A failure outranks an undecided result.
int worseOf(int one, int other);

} // namespace lightcone::cli

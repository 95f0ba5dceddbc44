#include "app/cli/scenarios/outcome.h"

#include "app/cli/verbs.h"
#include "engine/session/saving/session_metadata.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iostream>
#include <map>

namespace lightcone::cli {

int RunOutcome::exitStatus() const
{
    return hasFailed ? exitFailed : hasPassed() ? exitSuccess : exitUndecided;
}

std::string_view RunOutcome::label() const
{
    return hasFailed ? "FAILED" : hasPassed() ? "passed" : "undecided";
}

void RunOutcome::printReason() const
{
    if (exitStatus() == exitUndecided) {
        std::cout << "  this run is undecided: " << undecided << '\n';
    }
}

std::string undecidedExpectation(const scenario::parser::Scenario& written,
                                 const std::vector<scenario::interpreter::LineReport>& reports)
{
    using scenario::parser::Expect;
    using Status = scenario::interpreter::LineReport::Status;
    std::map<std::size_t, Status> statusOfLine;
    for (const auto& report : reports) {
        statusOfLine.emplace(report.line, report.status);
    }
    const auto hasStatus = [&](const scenario::parser::Line& line, Status status) {
        const auto found = statusOfLine.find(line.position.line);
        return found != statusOfLine.end() && found->second == status;
    };
    // Saving ends a session with a `stop` at an event or, after an edit, at a time.
    bool isSaved = !session::readMetadata(written.text).fingerprints.empty();
    for (const auto& line : written.lines) {
        if (!std::holds_alternative<scenario::parser::Stop>(line.statement)) {
            continue;
        }
        if (!line.when && hasStatus(line, Status::Done)) {
            isSaved = false;
            break;
        }
        isSaved =
            isSaved || (line.when && line.when->kind == scenario::parser::LineTiming::Kind::Event);
    }
    for (const auto& line : written.lines) {
        const auto* expect = std::get_if<Expect>(&line.statement);
        if (isSaved || expect == nullptr) {
            continue;
        }
        // Any other expectation that had nothing to examine is trivially true.
        const bool needsEvidence =
            expect->kind == Expect::Kind::Eventually || expect->kind == Expect::Kind::Linearizable;
        if (hasStatus(line, Status::NotReached)
            || (needsEvidence && hasStatus(line, Status::NotChecked))) {
            return fmt::format("line {}, '{}', was not checked", line.position.line,
                               toText(line.statement));
        }
    }
    return {};
}

boost::json::value jsonOfHolds(analysis::checkers::VerdictStatus status)
{
    using enum analysis::checkers::VerdictStatus;
    return status == Holds || status == Violated ? boost::json::value(status == Holds)
                                                 : boost::json::value();
}

int exitStatusOf(analysis::checkers::VerdictStatus status)
{
    using enum analysis::checkers::VerdictStatus;
    return status == Holds ? exitSuccess : status == Violated ? exitFailed : exitUndecided;
}

int worseOf(int one, int other)
{
    constexpr std::array bySeverity{exitSuccess, exitUndecided, exitFailed, exitBadInput};
    return *std::max(std::ranges::find(bySeverity, one), std::ranges::find(bySeverity, other));
}

} // namespace lightcone::cli

#pragma once

#include "app/cli/arguments.h"
#include "app/cli/scenarios/outcome.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/search/search.h"
#include "engine/scenario/parser/scenario.h"

#include <boost/json/array.hpp>

#include <optional>
#include <string>
#include <vector>

namespace lightcone::cli {

RunOutcome outcomeOfPrograms(const real::programs::ProgramSettings&,
                             const real::programs::ProgramRunResult&);

struct ReportOptions
{
    std::optional<std::string> record{};
    bool saysUnknown = false; ///< true if an undecided run gets Maelstrom's word
};

struct ReportedRun
{
    Result<real::programs::ProgramRunResult>
        run; ///< also an error if the nodes never reached a first request
    bool recorded = false;
    std::optional<real::programs::RepeatResult>
        repeated{}; ///< set for repeated runs; `run` is then the worst
};

/// Refuses the recording's file and the file of --shrink if they cannot be written.
void checkOutputs(const real::programs::ProgramSettings&, const Options& given,
                  const std::optional<std::string>& record);

/// Runs the programs and prints the report, as --shrink, --json and the log flags ask.
ReportedRun reportRun(const real::programs::ProgramSettings&, const Options& given,
                      const ReportOptions&);

/// Calls checkOutputs() and reportRun() with the file of --record. Returns the exit status.
int runAndReport(const real::programs::ProgramSettings&, const Options& given);

/// Runs a scenario that begins with `cluster program`, and returns the exit status. The report is
/// added to `rows`, or printed if that is nullptr.
int hostScenario(scenario::parser::Scenario,
                 const std::vector<scenario::parser::Setting>& overrides,
                 const std::optional<std::string>& record, boost::json::array* rows);

} // namespace lightcone::cli

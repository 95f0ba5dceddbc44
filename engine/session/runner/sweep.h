#pragma once

#include "engine/analysis/query/query.h"
#include "engine/core/error.h"
#include "engine/core/time.h"
#include "engine/scenario/parser/plan.h"
#include "engine/session/runner/recording.h"
#include "engine/session/runner/runner.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// A query that is evaluated in every run of a sweep: "in doubt: any(inDoubt)", or only the query.
struct SweepColumn
{
    std::string label;
    analysis::query::Query query;
};
Result<SweepColumn> sweepColumn(const scenario::parser::Plan&, std::string_view text);

/// The options of a sweep, which repeats a scenario with a crash at a different moment each time.
struct SweepRequest
{
    std::string target; ///< as in a scenario: a node's name, a role, or a query in parentheses
    /// The time until the target restarts; zero for no restart.
    Duration downtime = std::chrono::milliseconds(500);
    Duration settle = std::chrono::seconds(2); ///< how long the run continues after its last line
    std::vector<SweepColumn> durationColumns{}; ///< the sweep measures how long each query held
    /// The sweep reports whether each query holds at the end.
    std::vector<SweepColumn> endColumns{};
};

/// The result of one run. Messages and writes count from the first request on.
struct SweepRow
{
    NodeId victim{}; ///< unset if no node crashed
    EventId after{}; ///< the event right before the crash
    Instant at{};
    std::string eventText{}; ///< a description of the event `after`
    std::vector<std::string> outcomes{}; ///< how the clients' operations ended, in order
    std::vector<Duration> durations{};
    std::vector<bool> endValues{};
    std::uint64_t messages = 0;
    std::uint64_t forcedWrites = 0;
    std::vector<analysis::checkers::Verdict> failures{};
    std::vector<scenario::interpreter::LineReport> lines{};
};

/// Runs the scenario once without a crash, and then once for each crash point: each step of the
/// target and each change of its disk, from the first request on. Returns an error if the request
/// is invalid or the work is cancelled.
Result<std::vector<SweepRow>> sweep(const scenario::parser::PlanPtr&, const SweepRequest&,
                                    const Progress& = {});

} // namespace lightcone::session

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

/// Repeats a scenario, each time with a crash at another moment.
struct SweepRequest
{
    std::string target; ///< as in a scenario: a node's name, a role, or a query in parentheses
    Duration downtime = std::chrono::milliseconds(500); ///< the time until it restarts; zero: never
    Duration settle = std::chrono::seconds(2); ///< how long the run continues after its last line
    std::vector<SweepColumn> durationColumns{}; ///< measures how long each one held
    std::vector<SweepColumn> endColumns{}; ///< whether each one holds at the end
};

/// The result of one run. Messages and writes count from the first request on.
struct SweepRow
{
    NodeId victim{}; ///< none: no node crashed
    EventId after{}; ///< the event right before the crash
    Instant at{};
    std::string eventText{}; ///< that event in words: "tm1 hears from p1: VoteYes 1"
    std::vector<std::string> outcomes{}; ///< how the clients' operations ended, in order
    std::vector<Duration> durations{};
    std::vector<bool> endValues{};
    std::uint64_t messages = 0;
    std::uint64_t forcedWrites = 0;
    std::vector<analysis::checkers::Verdict> failures{};
};

/// The first run has no crash. Then one run follows for each crash point: each step of the node and
/// each change of its disk, from the first request on. Fails if the SweepRequest is invalid or the
/// work was cancelled.
Result<std::vector<SweepRow>> sweep(const scenario::parser::PlanPtr&, const SweepRequest&,
                                    const Progress& = {});

} // namespace lightcone::session

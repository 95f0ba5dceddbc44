#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/real/programs/settings.h"
#include "engine/sim/actions.h"

#include <boost/json/object.hpp>

#include <variant>

namespace lightcone::real::programs {

/// A request that the user or a scenario sends.
struct SendRequest
{
    boost::json::object body;
    NodeId to{}; ///< if none, the first node that is up
};

/// Changes how many requests the clients send each second.
struct SetRate
{
    double rate = 0;
};

/// Ends all faults, and checks the run.
struct FinishAndCheck
{
};

/// The meaning of a scenario line for a cluster of programs.
using ScenarioCommand = std::variant<sim::Action, SendRequest, SetRate, FinishAndCheck>;

/// Converts a scenario statement to a command. Without `nodes`, names are only validated, and a
/// query selects no node. For `fresh`, see readRequest().
Result<ScenarioCommand> scenarioCommandOf(const scenario::parser::Statement&,
                                          const ProgramSettings&, const trace::RunInfo&,
                                          const analysis::query::ClusterView* nodes = nullptr,
                                          std::int64_t fresh = 0);

/// Validates a scenario's lines, as far as is possible before the programs have revealed their
/// types.
Result<void> checkLines(const ProgramSettings&);

} // namespace lightcone::real::programs

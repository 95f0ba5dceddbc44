#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/real/programs/settings.h"
#include "engine/sim/actions.h"

#include <boost/json/object.hpp>

#include <variant>

namespace lightcone::real::programs {

/// A request that a person or a scenario sends.
struct SendRequest
{
    boost::json::object body;
    NodeId to{}; ///< none: the first node that is up
};

/// Changes how many requests the clients send each second.
struct SetRate
{
    double rate = 0;
};

/// Ends all faults, and judges the run.
struct FinishAndCheck
{
};

/// What a line of the scenario language means to a cluster of programs.
using ScenarioCommand = std::variant<sim::Action, SendRequest, SetRate, FinishAndCheck>;

/// Without `nodes`, names are only checked, and a query selects no node. `fresh`: see
/// readRequest().
Result<ScenarioCommand> scenarioCommandOf(const scenario::parser::Statement&,
                                          const ProgramSettings&, const trace::RunInfo&,
                                          const analysis::query::ClusterView* nodes = nullptr,
                                          std::int64_t fresh = 0);

/// Checks what can be known of a scenario's lines before the programs have shown their types.
Result<void> checkLines(const ProgramSettings&);

} // namespace lightcone::real::programs

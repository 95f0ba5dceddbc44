#pragma once

#include "engine/core/error.h"
#include "engine/describe/text.h"
#include "engine/node/protocol.h"
#include "engine/node/workload.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/sim/actions.h"

#include <string>
#include <vector>

namespace lightcone::scenario::parser {

struct Plan;

/// Returns the action of a `load` line: clients that send requests repeatedly. The line has its own
/// Dice to choose request kinds and keys. An error names the setting and the expected value.
Result<sim::Action> loadOf(const Load&, const Plan&);

/// Parses the settings of a load on real nodes. Without a rate, each client sends as soon as
/// it gets a response. Text keys begin with `keyPrefix`. An error has no source position. `setup`
/// is nullptr if the cluster's parameters are unknown, as they are to a client.
Result<node::LoadPlan> liveLoadOf(const std::vector<Setting>&, const node::Protocol&,
                                  const describe::NodeNames&, const std::string& keyPrefix = "k",
                                  const node::SetupPtr& setup = {});

} // namespace lightcone::scenario::parser

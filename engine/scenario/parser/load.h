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

/// The action of a `load` line: clients that send requests repeatedly. The line's own dice choose
/// kinds and keys. The error names the setting and what was expected.
Result<sim::Action> loadOf(const Load&, const Plan&);

/// The same settings for a load on real nodes. Without a rate, clients send as fast as they get
/// answers. Text keys begin with `prefix`. The error has no position.
Result<node::LoadPlan> liveLoadOf(const std::vector<Setting>&, const node::Protocol&,
                                  const describe::NodeNames&, const std::string& keyPrefix = "k");

} // namespace lightcone::scenario::parser

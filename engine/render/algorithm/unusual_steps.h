#pragma once

#include "engine/trace/trace.h"

#include <functional>
#include <map>
#include <set>

namespace lightcone::render {

/// Steps with the rule that makes each of them notable, newest first.
using RulesByStep = std::map<EventId, const node::RuleCard*, std::greater<>>;

/// Looks at the node's newest use of each rule, and returns the uses that are rarest and most
/// recent, except for the steps in `reported`. A rule is usual if the healthy cluster followed that
/// rule too, and core rules rank before housekeeping.
RulesByStep unusualStepsOf(const trace::Trace&, NodeId, EventId now,
                           const std::set<EventId>& reported);

} // namespace lightcone::render

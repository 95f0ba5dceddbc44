#pragma once

#include "engine/scenario/parser/plan.h"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::scenario::parser {

/// Words that stand in the cluster line instead of a protocol: the folders of engine/real/systems
/// that have a system.cpp. They are known without that module, and prepare() refuses them.
extern const std::span<const std::string_view> realSystems;

inline bool isRealSystem(const Scenario& scenario)
{
    return std::ranges::find(realSystems, scenario.cluster.protocol) != realSystems.end();
}

/// As prepare(), for a system that only lends its card. settings: what the cluster line may have
/// besides the card's parameters. Those that a simulation does not know are left to the caller.
Result<PlanPtr> prepareReal(Scenario, const std::vector<Setting>& overrides, const node::Protocol&,
                            const std::vector<std::string>& settings);

} // namespace lightcone::scenario::parser

#pragma once

#include "engine/scenario/plan.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::scenario {

/// Words that stand in the cluster line instead of a protocol, for the systems that the module
/// `hosting` starts. They are known without that module, and prepare() refuses them.
constexpr std::array<std::string_view, 2> realSystems{"etcd", "redis"};

inline bool isRealSystem(const Scenario& scenario)
{
    return std::ranges::find(realSystems, scenario.cluster.protocol) != realSystems.end();
}

/// As prepare(), for a system that only lends its card. settings: what the cluster line may have
/// besides the card's parameters. Those that a simulation does not know are left to the caller.
Result<PlanPtr> prepareReal(Scenario, const std::vector<Setting>& overrides, const node::Protocol&,
                            const std::vector<std::string>& settings);

} // namespace lightcone::scenario

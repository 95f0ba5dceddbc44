#pragma once

#include "engine/scenario/scenario.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace lightcone::scenario {

/// Words that stand in the cluster line instead of a protocol, for the systems that the module
/// `hosting` starts. They are known without that module, and prepare() refuses them.
constexpr std::array<std::string_view, 2> realSystems{"etcd", "redis"};

inline bool isRealSystem(const Scenario& scenario)
{
    return std::ranges::find(realSystems, scenario.cluster.protocol) != realSystems.end();
}

} // namespace lightcone::scenario

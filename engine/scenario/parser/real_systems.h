#pragma once

#include "engine/scenario/parser/plan.h"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::scenario::parser {

/// The names of real systems, which replace the protocol's name in the cluster line: the folders of
/// engine/real/systems that have a system.cpp. The list is available without that module, and
/// preparePlan() rejects these names.
extern const std::span<const std::string_view> realSystems;

inline bool isRealSystem(const Scenario& scenario)
{
    return std::ranges::find(realSystems, scenario.cluster.protocol) != realSystems.end();
}

/// Like preparePlan(), for a real system whose Protocol provides only a card. `settings` lists the
/// keys that the cluster line may have besides the card's parameters. The caller handles the keys
/// that a simulation does not know.
Result<PlanPtr> prepareReal(Scenario, const std::vector<Setting>& overrides, const node::Protocol&,
                            const std::vector<std::string>& settings);

} // namespace lightcone::scenario::parser
